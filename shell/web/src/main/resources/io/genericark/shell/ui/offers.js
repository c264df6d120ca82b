// What the page offers for a service, a resource or a node: only what the role may do, and what can work now.

import { askClear, askDelete, askDrain, askFailover, askMaintenance, askMove, askNodeMaintenance, askPrefer, askRestart, askStart, askStop } from './actions.js';
import { openEdit, openExtend } from './draft.js';
import { isSilent } from './services.js';
import { state, update } from './state.js';
import { t } from './text.js';

/**
 * @param {string} label
 * @param {string} name for screen readers: the label, and what it acts on
 * @param {() => void} run
 * @returns {Action}
 */
function action(label, name, run) {
  return { label, name, run };
}

/** @param {(Action | false)[]} actions */
function offered(actions) {
  return actions.filter((each) => each !== false);
}

/**
 * The main action is the likeliest next step. It is never one that leaves the service stopped.
 *
 * @param {Group} group
 * @returns {{main: Action | undefined, more: Action[]}}
 */
export function serviceActions(group) {
  const { overview, permission, hierarchy, members } = group;
  const row = possibleNow(group);
  const { name, owner } = hierarchy;
  if (permission === 'READ') {
    return { main: undefined, more: [] };
  }
  const scope = members.length > 1 || members[0].tag !== name ? 'hierarchy' : 'resource';
  const isAsking = overview.asking.includes(name);
  const isWanted = hierarchy.wanted === 'IN_SERVICE';
  const starts = canStart(group) && members.some((each) => each.goal !== 'IN_SERVICE');
  const start = starts && action(t('Start'), t('Start {}', name), () => askStart(name, scope));
  const isChoice = Boolean(owner) || !starts || row.targets.length > 1;
  const [main, ...more] = offered([
    isAsking && action(t('Approve failover'), t('Approve failover of {}', name), () => askFailover(name, 'approve')),
    isAsking && action(t('Reject failover'), t('Reject failover of {}', name), () => askFailover(name, 'reject')),
    Object.keys(hierarchy.failedOn).length > 0 && action(t('Clear failures'), t('Clear failures of {}', name), () => askClear(name)),
    !hierarchy.serving && start,
    ...(isChoice ? row.targets : []).map((node) =>
      owner
        ? action(t('Move to {}', node), t('Move {} to {}', name, node), () => askMove(name, node))
        : action(t('Start on {}', node), t('Start {} on {}', name, node), () => askStart(name, 'hierarchy', node)),
    ),
    hierarchy.serving && start,
    row.canRestart && action(t('Restart'), t('Restart {}', name), () => askRestart(name)),
  ]);
  const stop = offered([isWanted && action(t('Stop'), t('Stop {}', name), () => askStop(name, scope))]);
  return { main, more: [...more, ...stop, ...(permission === 'CHANGE' ? definitionActions(group, scope) : [])] };
}

/**
 * A silent node can neither hand a service over nor take one.
 *
 * @param {Group} group
 */
function possibleNow({ overview: { status }, hierarchy, row }) {
  return isSilent(status, hierarchy.owner)
    ? { targets: [], canRestart: false }
    : { targets: row.targets.filter((node) => !isSilent(status, node)), canRestart: row.canRestart };
}

/** @param {Group} group */
function canStart(group) {
  return Boolean(group.hierarchy.owner) || possibleNow(group).targets.length > 0;
}

/**
 * @param {Group} group
 * @param {Scope} scope
 */
function definitionActions({ hierarchy: { name }, members, nodes }, scope) {
  const priorities = members[0].priorities;
  const own = Object.keys(priorities).sort((a, b) => priorities[a] - priorities[b]);
  const isNodeLeft = nodes.some(({ node }) => members.some((each) => !Object.hasOwn(each.priorities, node)));
  const edit = () => openExtend(name, priorities);
  return offered([
    ...own.slice(1).map((node) => action(t('Prefer {}', node), t('Let {} prefer {}', name, node), () => askPrefer(name, node))),
    isNodeLeft ? action(t('Extend'), t('Extend {}', name), edit) : own.length > 1 && action(t('Edit nodes'), t('Edit nodes of {}', name), edit),
    { ...action(t('Delete'), t('Delete {}', name), () => askDelete(name, scope)), isDangerous: true },
  ]);
}

/**
 * @param {Group} group
 * @param {ResourceRow} resource
 */
export function resourceActions(group, resource) {
  const tag = resource.tag;
  const operates = group.permission !== 'READ';
  const defines = group.permission === 'CHANGE';
  return offered([
    operates &&
      (resource.goal === 'IN_SERVICE'
        ? action(t('Stop'), t('Stop resource {}', tag), () => askStop(tag, 'resource'))
        : canStart(group) && action(t('Start'), t('Start resource {}', tag), () => askStart(tag, 'resource'))),
    operates &&
      (resource.monitoring === 'MAINTENANCE'
        ? action(t('End maintenance'), t('End maintenance of {}', tag), () => askMaintenance(tag, 'off'))
        : action(t('Maintenance'), t('Maintenance of {}', tag), () => askMaintenance(tag, 'on'))),
    action(t('Logs'), t('Logs of {}', tag), () => update({ view: 'logs', log: null, logFilter: { ...state.logFilter, tag } })),
    defines && action(t('Edit'), t('Edit {}', tag), () => openEdit(resource)),
    defines && { ...action(t('Delete'), t('Delete resource {}', tag), () => askDelete(tag, 'resource')), isDangerous: true },
  ]);
}

/**
 * Only the way back to normal is a main action.
 *
 * @param {NodeRow} row
 * @param {Permission} permission
 * @returns {{main: Action | undefined, more: Action[]}}
 */
export function nodeActions({ node, mode, state: presence, role }, permission) {
  if (permission === 'READ') {
    return { main: undefined, more: [] };
  }
  if (mode === 'maintenance') {
    return { main: action(t('End maintenance'), t('End maintenance of {}', node), () => askNodeMaintenance(node, 'off')), more: [] };
  }
  if (mode === 'standby') {
    return { main: action(t('Resume'), t('Resume {}', node), () => askDrain(node, 'off')), more: [] };
  }
  const more = offered([
    role !== 'witness' && action(t('Drain'), t('Drain {}', node), () => askDrain(node, 'on')),
    ['online', 'sick'].includes(presence) && action(t('Maintenance'), t('Maintenance of {}', node), () => askNodeMaintenance(node, 'on')),
  ]);
  return { main: undefined, more };
}
