// The nodes, and the communication paths to them.

import { askMaintenance } from './actions.js';
import { badge, button, card, details } from './parts.js';
import { h } from './preact.js';
import { ago, duration, t } from './text.js';

/**
 * @param {Overview} overview
 * @param {boolean} mayChange
 */
export function nodes(overview, mayChange) {
  const store = overview.status.store;
  return card(
    'nodes',
    t('Nodes'),
    h('ul', { class: 'rows' }, overview.status.nodes.map((each) => row(each, overview, mayChange))),
    store && h('p', { class: 'dim' }, store),
  );
}

/**
 * @param {NodeRow} node
 * @param {Overview} overview
 * @param {boolean} mayChange
 */
function row(node, overview, mayChange) {
  const isSelf = node.node === overview.status.node;
  const isLate = !isSelf && node.heardMillisAgo > overview.silentAfterMillis;
  const { tone, word } = stateOf(isLate && node.state === 'online' ? 'silent' : node.state);
  return h(
    'li',
    { key: node.node, class: 'node', 'data-node': node.node },
    h('b', null, node.node),
    badge(tone, word),
    details(
      node.inService.length > 0 && t('serves {}', node.inService.join(', ')),
      node.role === 'witness' && t('witness'),
      node.site,
      isSelf ? t('this node') : t('{} of {} paths', node.pathsUp, node.paths),
      isLate ? t('heard {}', ago(node.heardMillisAgo)) : node.pathsUp > 0 && node.roundTripMillis >= 0 && duration(node.roundTripMillis),
    ),
    mayChange && maintenance(node),
  );
}

/** @param {NodeRow} node */
function maintenance(node) {
  if (node.mode === 'maintenance') {
    return button(t('End maintenance'), () => askMaintenance('node', node.node, 'off'), t('End maintenance of {}', node.node));
  }
  return node.state === 'online' && button(t('Maintenance'), () => askMaintenance('node', node.node, 'on'), t('Maintenance of {}', node.node));
}

/**
 * @param {string} state
 * @returns {{tone: Tone, word: string}}
 */
function stateOf(state) {
  /** @type {Record<string, string>} */
  const words = {
    online: t('online'),
    silent: t('silent'),
    suspected: t('suspected'),
    lost: t('lost'),
    standby: t('standby'),
    maintenance: t('maintenance'),
    leaving: t('leaving'),
    stopped: t('stopped'),
    absent: t('absent'),
  };
  /** @type {Record<string, Tone>} */
  const tones = { online: 'good', lost: 'bad', standby: 'plain', maintenance: 'plain' };
  return { tone: tones[state] ?? 'warning', word: words[state] ?? state };
}
