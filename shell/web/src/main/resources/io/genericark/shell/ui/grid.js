// Resources by nodes: where each hierarchy runs, and where it may. A resource is above those that it needs.

import { askClear, askDelete, askFailover, askMaintenance, askMove, askRestart, askStart, askStop, refuseOperator } from './actions.js';
import { openCreate, openEdit, openExtend } from './draft.js';
import { nodeBadge } from './nodes.js';
import { badge, button, card, details, input } from './parts.js';
import { h } from './preact.js';
import { state, update } from './state.js';
import { ago, t } from './text.js';

/** With more resources, there is a filter. */
const FEW = 8;

/** @typedef {{overview: Overview, permission: Permission, nodes: NodeRow[], hierarchy: HierarchyRow, members: ResourceRow[]}} Group */

/**
 * @param {Overview} overview
 * @param {Permission} permission
 */
export function grid(overview, permission) {
  const status = overview.status;
  const nodes = status.nodes.filter((each) => each.role !== 'witness');
  const position = new Map(status.resources.map((each, index) => [each.tag, index]));
  const groups = status.hierarchies
    .filter((hierarchy) => hierarchy.members.some((tag) => tag.toLowerCase().includes(state.filter.toLowerCase())))
    .map((hierarchy) => {
      const indexes = hierarchy.members.map((tag) => position.get(tag) ?? 0).sort((a, b) => a - b);
      return { overview, permission, nodes, hierarchy, members: indexes.map((index) => status.resources[index]) };
    });
  const filter = { type: 'search', placeholder: t('Filter'), 'aria-label': t('Filter') };
  return card(
    'services',
    t('Services'),
    h(
      'div',
      { class: 'tools' },
      (status.resources.length > FEW || state.filter) && input(filter, state.filter, (text) => update({ filter: text })),
      defining(permission, t('Create resource'), t('Create resource'), () => openCreate(nodes)),
    ),
    status.hierarchies.length === 0
      ? h('p', null, t('There are no resources yet.'))
      : h('div', { class: 'scrolls' }, h('table', { class: 'grid' }, head(nodes, overview), groups.map(body))),
  );
}

/**
 * A button for administrators. An operator sees it, and is told why it does nothing.
 *
 * @param {Permission} permission
 * @param {string} label
 * @param {string} name
 * @param {() => void} onClick
 */
function defining(permission, label, name, onClick) {
  if (permission === 'OPERATE') {
    return h('button', { type: 'button', key: name, class: 'locked', 'aria-label': name, title: t('For administrators'), onClick: () => refuseOperator(name) }, label);
  }
  return permission === 'CHANGE' && button(label, onClick, name);
}

/**
 * @param {NodeRow[]} nodes
 * @param {Overview} overview
 */
function head(nodes, overview) {
  const columns = nodes.map((each) => h('th', { key: each.node, scope: 'col' }, h('div', { class: 'cell' }, h('b', null, each.node), nodeBadge(each, overview))));
  return h('thead', null, h('tr', null, h('th', { scope: 'col' }, t('Resource')), columns));
}

/** @param {Group} group */
function body(group) {
  const { hierarchy, permission } = group;
  const mayOperate = permission !== 'READ';
  return h(
    'tbody',
    { key: hierarchy.name, 'data-hierarchy': hierarchy.name },
    h(
      'tr',
      { class: 'hierarchy' },
      h(
        'th',
        { scope: 'rowgroup' },
        h(
          'div',
          { class: 'heading' },
          h('h3', null, hierarchy.owner ? t('{} on {}', hierarchy.name, hierarchy.owner) : hierarchy.name),
          mayOperate && h('span', { class: 'buttons' }, hierarchyActions(group)),
        ),
      ),
      group.nodes.map((node) => h('td', { key: node.node }, mayOperate && placing(group, node))),
    ),
    group.members.flatMap((resource) => [row(group, resource), state.opened === resource.tag && opened(group, resource)]),
  );
}

/** @param {Group} group */
function hierarchyActions({ overview, permission, hierarchy, members }) {
  const name = hierarchy.name;
  const scope = members.length > 1 ? 'hierarchy' : 'resource';
  return [
    overview.asking.includes(name) && [
      button(t('Approve failover'), () => askFailover(name, 'approve'), t('Approve failover of {}', name)),
      button(t('Reject failover'), () => askFailover(name, 'reject'), t('Reject failover of {}', name)),
    ],
    Object.keys(hierarchy.failedOn).length > 0 && button(t('Clear failures'), () => askClear(name), t('Clear failures of {}', name)),
    members.some((each) => each.goal !== 'IN_SERVICE') && button(t('Start'), () => askStart(name, scope), t('Start {}', name)),
    hierarchy.wanted === 'IN_SERVICE' && button(t('Stop'), () => askStop(name, scope), t('Stop {}', name)),
    hierarchy.wanted === 'IN_SERVICE' && hierarchy.owner && button(t('Restart'), () => askRestart(name), t('Restart {}', name)),
    defining(permission, t('Extend'), t('Extend {}', name), () => openExtend(name, members[0].priorities)),
    defining(permission, t('Delete'), t('Delete {}', name), () => askDelete(name, scope)),
  ];
}

/**
 * @param {Group} group
 * @param {NodeRow} row
 */
function placing({ hierarchy, members }, { node, state: nodeState }) {
  const name = hierarchy.name;
  if (nodeState !== 'online' || node === hierarchy.owner || !members.every((each) => Object.hasOwn(each.priorities, node))) {
    return null;
  }
  return hierarchy.owner
    ? button(t('Move here'), () => askMove(name, node), t('Move here: {} to {}', name, node))
    : button(t('Start here'), () => askStart(name, 'hierarchy', node), t('Start here: {} on {}', name, node));
}

/**
 * @param {Group} group
 * @param {ResourceRow} resource
 */
function row(group, resource) {
  const tag = resource.tag;
  const isOpen = state.opened === tag;
  const { tone, word } = stateOf(resource.state);
  const hasColumn = group.nodes.some((each) => each.node === group.hierarchy.owner);
  return h(
    'tr',
    { key: tag, class: 'resource', 'data-resource': tag, style: { '--depth': String(resource.depth) } },
    h(
      'th',
      { scope: 'row' },
      h(
        'div',
        { class: 'cell' },
        h('button', { type: 'button', class: 'opens', 'aria-expanded': isOpen, onClick: () => update({ opened: isOpen ? '' : tag }) }, tag),
        !hasColumn && badge(tone, word),
        resource.monitoring === 'MAINTENANCE' && badge('plain', t('maintenance')),
        details(resource.kit, resource.checkedMillisAgo >= 0 && t('checked {}', ago(resource.checkedMillisAgo))),
        resource.note && h('span', { class: 'note dim' }, resource.note),
      ),
    ),
    group.nodes.map((each) => cell(group, resource, each.node)),
  );
}

/**
 * @param {Group} group
 * @param {ResourceRow} resource
 * @param {string} node
 */
function cell({ overview, hierarchy }, resource, node) {
  const isOwner = node === hierarchy.owner;
  const { tone, word } = stateOf(resource.state);
  const copy = overview.status.copies.find((each) => each.tag === resource.tag && each.node === node);
  const hasFailed = !isOwner && resource.tag === hierarchy.name && Object.hasOwn(hierarchy.failedOn, node);
  const priority = Object.hasOwn(resource.priorities, node) ? t('priority {}', resource.priorities[node]) : t('not extended');
  return h(
    'td',
    { key: node, 'data-on': node, class: isOwner ? `owner ${tone}` : '' },
    h(
      'div',
      { class: 'cell' },
      isOwner && badge(tone, word),
      hasFailed && badge('bad', t('failed here')),
      h('span', { class: 'priority dim' }, priority),
      isOwner && resource.doing && h('span', { class: 'note dim' }, resource.doing),
      hasFailed && h('span', { class: 'note dim' }, hierarchy.failedOn[node]),
      copy && copyOf(copy),
    ),
  );
}

/** @param {Copy} copy */
function copyOf(copy) {
  const roles = { primary: t('primary'), synchronous: t('synchronous standby'), asynchronous: t('asynchronous standby'), none: t('no primary') };
  return h(
    'span',
    { class: 'note', 'data-copy': `${copy.tag} ${copy.node}` },
    badge(copy.state === 'current' ? 'good' : 'warning', roles[copy.role]),
    ' ',
    details(!copy.isOwner && copy.lag !== null && t('lag: {} {}', String(copy.replayLag ?? copy.lag), copy.unit), copy.why),
  );
}

/**
 * @param {Group} group
 * @param {ResourceRow} resource
 */
function opened(group, resource) {
  const tag = resource.tag;
  const parameters = Object.entries(group.overview.parameters[tag] ?? {});
  return h(
    'tr',
    { key: `${tag} opened`, class: 'opened', style: { '--depth': String(resource.depth) } },
    h(
      'td',
      { colSpan: group.nodes.length + 1 },
      h(
        'dl',
        null,
        resource.children.length > 0 && [h('dt', null, t('Needs')), h('dd', null, resource.children.join(', '))],
        parameters.map(([name, value]) => [h('dt', null, name), h('dd', null, h('code', null, value))]),
      ),
      h(
        'div',
        { class: 'buttons' },
        group.permission !== 'READ' && resourceActions(group.permission, resource),
        button(t('Logs'), () => update({ view: 'logs', log: null, logFilter: { ...state.logFilter, tag } }), t('Logs of {}', tag)),
      ),
    ),
  );
}

/**
 * @param {Permission} permission
 * @param {ResourceRow} resource
 */
function resourceActions(permission, resource) {
  const tag = resource.tag;
  return [
    resource.goal === 'IN_SERVICE'
      ? button(t('Stop'), () => askStop(tag, 'resource'), t('Stop resource {}', tag))
      : button(t('Start'), () => askStart(tag, 'resource'), t('Start resource {}', tag)),
    resource.monitoring === 'MAINTENANCE'
      ? button(t('End maintenance'), () => askMaintenance(tag, 'off'), t('End maintenance of {}', tag))
      : button(t('Maintenance'), () => askMaintenance(tag, 'on'), t('Maintenance of {}', tag)),
    defining(permission, t('Edit'), t('Edit {}', tag), () => openEdit(resource)),
    defining(permission, t('Delete'), t('Delete resource {}', tag), () => askDelete(tag, 'resource')),
  ];
}

/**
 * @param {string} code
 * @returns {{tone: Tone, word: string}}
 */
function stateOf(code) {
  switch (code) {
    case 'ISP':
      return { tone: 'good', word: t('in service') };
    case 'ISU':
      return { tone: 'warning', word: t('with a warning') };
    case 'OSU':
      return { tone: 'plain', word: t('out of service') };
    case 'OSF':
      return { tone: 'bad', word: t('failed') };
    default:
      return { tone: 'bad', word: t('unknown') };
  }
}
