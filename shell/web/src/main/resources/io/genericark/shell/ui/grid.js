// The table of services: state, address, node and protection. A service unfolds to its resources, each above those that it needs.

import { openCreate } from './draft.js';
import { controls } from './menu.js';
import { resourceActions, serviceActions } from './offers.js';
import { advice, badge, button, card, details, input } from './parts.js';
import { h } from './preact.js';
import { FEW, isSilent, services } from './services.js';
import { isOutdated, state, update } from './state.js';
import { ago, t } from './text.js';

const COLUMNS = 6;
const MOST_NEIGHBOURS = 3;

/**
 * @param {Overview} overview
 * @param {Permission} permission
 */
export function grid(overview, permission) {
  const status = overview.status;
  const nodes = status.nodes.filter((each) => each.role !== 'witness');
  const all = status.resources.map((each) => each.tag);
  const selection = state.filter ? overview.selection : { filter: '', tags: all, error: null };
  const groups = services(status, selection.tags, state).map((service) => ({ ...service, overview, permission, nodes, row: overview.services[service.hierarchy.name] }));
  const filter = { type: 'search', placeholder: t('Filter by name, state, node or kit'), 'aria-label': t('Filter'), title: 'shop state=failed,unknown node=node-a kit=nginx' };
  const isStale = state.failure && selection.filter !== state.filter;
  const nothing = selection.error ?? (all.length > 0 ? t('no resource matches {}', selection.filter) : t('There are no resources yet.'));
  return card(
    'services',
    t('Services'),
    h(
      'div',
      { class: 'tools' },
      (all.length > FEW || state.filter) && [
        h('span', { id: 'selected', class: 'dim', role: 'status' }, isStale ? t('The filter needs a connection') : count(selection.tags.length, all.length)),
        input(filter, state.filter, (text) => update({ filter: text })),
      ],
      permission === 'CHANGE' && button(t('Create resource'), () => openCreate(nodes), t('Create resource')),
    ),
    groups.length === 0
      ? h('p', { class: 'nothing', role: 'status' }, nothing)
      : // by its key, a new selection begins at the top
        h('div', { key: selection.filter, class: 'scrolls' }, h('table', { class: 'grid' }, head(), groups.map(body))),
  );
}

/**
 * @param {number} some
 * @param {number} all
 */
function count(some, all) {
  if (some < all) {
    return t('{} of {} resources', some, all);
  }
  return all === 1 ? t('{} resource', all) : t('{} resources', all);
}

function head() {
  const names = [t('Service'), t('State'), t('Address'), t('Node'), t('Protection')];
  return h('thead', null, h('tr', null, names.map((name) => h('th', { scope: 'col' }, name)), h('th', { scope: 'col', 'aria-label': t('Actions') })));
}

/** @param {Group} group */
function body(group) {
  const { hierarchy, shown } = group;
  const { name, owner, failedOn } = hierarchy;
  const { tone, word } = labelOf(group.condition, isOutdated());
  const failed = Object.keys(failedOn).filter((node) => node !== owner);
  const hidden = group.troubled.filter((each) => !shown.includes(each)).length;
  const stopped = hierarchy.serving ? group.members.filter((each) => each.goal !== 'IN_SERVICE').length : 0;
  const notes = [
    hierarchy.partsDown.length > 0 && t('running without {}', hierarchy.partsDown.join(', ')),
    stopped > 0 && t('stopped resources: {}', stopped),
    hidden > 0 && t('{} more with problems', hidden),
  ];
  const { main, more } = serviceActions(group);
  return h(
    'tbody',
    { key: name, 'data-hierarchy': name },
    h(
      'tr',
      { class: `hierarchy ${tone}` },
      h('th', { scope: 'rowgroup' }, title(group)),
      cell('state', '', [badge(tone, word), notes.map((note) => note && h('span', { class: 'note dim' }, note))]),
      cell('address', t('Address'), addresses(Object.values(group.row.addresses))),
      cell('owner', t('Node'), [owner && h('span', null, owner), failed.length > 0 && h('span', { class: 'note failed' }, t('failed on {}', failed.join(', ')))]),
      cell('verdict', t('Protection'), [protectionBadge(group)]),
      h('td', { class: 'actions' }, controls(`service-${name}`, t('Actions for {}', name), more, main)),
    ),
    shown.flatMap((resource) => [row(group, resource), state.opened === resource.tag && opened(group, resource)]),
  );
}

/**
 * @param {string} kind
 * @param {string} label stands in for the column's heading on a phone
 * @param {import('./preact.js').ComponentChildren[]} parts
 */
function cell(kind, label, parts) {
  return h('td', { class: kind, 'data-label': label }, parts.some(Boolean) && h('div', { class: 'cell' }, parts));
}

/** @param {string[]} values each may be a list */
function addresses(values) {
  return [...new Set(values.flatMap((value) => value.split(',')).map((each) => each.trim()))].map((each) => h('code', { class: 'note' }, each));
}

/** @param {Group} group */
function title({ hierarchy, members, matches, isUnfolded }) {
  const fold = () =>
    update({ unfolded: new Map(state.unfolded).set(hierarchy.name, !isUnfolded), opened: hierarchy.members.includes(state.opened) ? '' : state.opened });
  const neighbours = members.filter((each) => each.depth === 0 && each.tag !== hierarchy.name).map((each) => each.tag);
  return h(
    'div',
    { class: 'cell' },
    h('h3', null, h('button', { type: 'button', class: 'folds', 'aria-expanded': isUnfolded, onClick: fold }, hierarchy.name)),
    details(hierarchy.members.includes(hierarchy.name) && neighbours.length > 0 && neighbours.length <= MOST_NEIGHBOURS && t('together with {}', neighbours.join(', ')), count(matches.length, members.length)),
  );
}

/** @param {Group} group */
function protectionBadge({ protection }) {
  if (!protection || isOutdated()) {
    return null;
  }
  switch (protection.verdict) {
    case 'PROTECTED':
      return badge('good', t('protected by {}', protection.standby));
    case 'NOT_PROTECTED':
      return badge('warning', t('not protected'));
    case 'RESTARTS_IN_PLACE':
      return badge('plain', t('restarts in place'));
    case 'UNKNOWN':
      return badge('plain', t('protection unknown'));
  }
}

/**
 * The verdict on the service of an opened resource, with its evidence and risks.
 *
 * @param {ProtectionRow} protection
 * @param {string} tag
 */
function protectionDetails(protection, tag) {
  const facts = state.evidence?.tag === tag ? state.evidence.facts : [];
  return [
    h('dt', null, t('Protection')),
    h('dd', { class: 'protection' }, h('p', null, protection.text), advice(protection.next, protection.commands), facts.map((fact) => h('p', { class: 'dim' }, fact))),
  ];
}

/**
 * Only a whole hierarchy is a tree: in a part of it, the parent of a row may be missing.
 *
 * @param {Group} group
 * @param {ResourceRow} resource
 */
function indent({ shown, members }, resource) {
  return { '--depth': String(shown.length === members.length ? resource.depth + 1 : 1) };
}

/**
 * @param {Group} group
 * @param {ResourceRow} resource
 */
function row(group, resource) {
  const tag = resource.tag;
  const isOpen = state.opened === tag;
  const { tone, word } = stateOf(resource.state, isOutdated() || isSilent(group.overview.status, resource.on));
  const opens = h('button', { type: 'button', class: 'opens', 'aria-expanded': isOpen, onClick: () => update({ opened: isOpen ? '' : tag }) }, tag);
  const facts = [
    ...(Object.hasOwn(group.row.addresses, tag) ? addresses([group.row.addresses[tag]]) : []),
    resource.doing && h('span', { class: 'note dim' }, resource.doing),
    resource.stopped && h('span', { class: 'note dim' }, resource.stopped),
    resource.note && h('span', { class: isOpen ? 'note dim' : 'note dim brief' }, group.overview.notes[tag]),
    ...group.overview.status.copies.filter((each) => each.tag === tag).map(copyOf),
  ];
  const checked = resource.checkedMillisAgo >= 0 && h('span', { class: 'checked dim' }, t('checked {}', ago(resource.checkedMillisAgo)));
  return h(
    'tr',
    { key: tag, class: 'resource', 'data-resource': tag, style: indent(group, resource) },
    h('th', { scope: 'row' }, h('div', { class: 'cell' }, opens, details(resource.kit), checked)),
    cell('state', '', [badge(tone, word), resource.monitoring === 'MAINTENANCE' && badge('plain', t('maintenance'))]),
    h('td', { class: 'facts', colSpan: 3 }, h('div', { class: 'cell' }, facts)),
    h('td', { class: 'actions' }, controls(`resource-${tag}`, t('Actions for resource {}', tag), resourceActions(group, resource))),
  );
}

/** @param {Copy} copy */
function copyOf(copy) {
  const roles = { primary: t('primary'), synchronous: t('synchronous replica'), asynchronous: t('asynchronous replica'), none: t('no primary') };
  return h(
    'span',
    { class: 'note', 'data-copy': `${copy.tag} ${copy.node}` },
    `${copy.node} `,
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
  const nodes = Object.entries(resource.priorities)
    .sort(([, a], [, b]) => a - b)
    .map(([node, priority]) => `${node} (${t('priority {}', priority)})`);
  return h(
    'tr',
    { key: `${tag} opened`, class: 'opened', style: indent(group, resource) },
    h(
      'td',
      { colSpan: COLUMNS },
      h(
        'dl',
        null,
        resource.children.length > 0 && [h('dt', null, t('Needs')), h('dd', null, resource.children.join(', '))],
        [h('dt', null, t('Nodes')), h('dd', null, nodes.join(', '))],
        parameters.map(([name, value]) => [h('dt', null, name), h('dd', null, h('code', null, value))]),
        group.protection && !isOutdated() && protectionDetails(group.protection, tag),
      ),
    ),
  );
}

/**
 * @param {string} code
 * @param {boolean} mayHaveEnded
 */
function stateOf(code, mayHaveEnded) {
  /** @type {Record<string, Condition>} */
  const conditions = { ISP: 'healthy', ISU: 'warning', OSU: 'stopped', OSF: 'failed' };
  return labelOf(conditions[code] ?? 'unknown', mayHaveEnded);
}

/**
 * @param {Condition} condition
 * @param {boolean} mayHaveEnded
 * @returns {{tone: Tone, word: string}}
 */
function labelOf(condition, mayHaveEnded) {
  if (mayHaveEnded && ['healthy', 'warning', 'partial', 'inPart'].includes(condition)) {
    return { tone: 'plain', word: t('was in service') };
  }
  switch (condition) {
    case 'failed':
      return { tone: 'bad', word: t('failed') };
    case 'unknown':
      return { tone: 'bad', word: t('unknown') };
    case 'silent':
      return { tone: 'warning', word: t('no answer') };
    case 'down':
      return { tone: 'bad', word: t('out of service') };
    case 'inPart':
      return { tone: 'warning', word: t('runs in part') };
    case 'warning':
      return { tone: 'warning', word: t('with a warning') };
    case 'stopped':
      return { tone: 'plain', word: t('out of service') };
    case 'partial':
      return { tone: 'plain', word: t('partly in service') };
    case 'maintenance':
      return { tone: 'plain', word: t('maintenance') };
    case 'healthy':
      return { tone: 'good', word: t('in service') };
  }
}
