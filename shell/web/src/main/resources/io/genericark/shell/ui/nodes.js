// The voters: the nodes with the communication paths to them, and the store.

import { controls } from './menu.js';
import { nodeActions } from './offers.js';
import { badge, card, details } from './parts.js';
import { h } from './preact.js';
import { FEW } from './services.js';
import { isOutdated } from './state.js';
import { ago, duration, t } from './text.js';

/**
 * @param {Overview} overview
 * @param {Permission} permission
 */
export function nodes(overview, permission) {
  const line = overview.status.store;
  return card(
    'nodes',
    t('Nodes'),
    h('ul', { class: 'tiles' }, overview.status.nodes.map((each) => row(each, overview, permission)), overview.store && storeRow(overview.store, line)),
    !overview.store && line && h('p', { class: 'dim' }, line),
  );
}

/**
 * @param {StoreRow} store
 * @param {string} line
 */
function storeRow(store, line) {
  const badges = {
    ONLINE: badge('good', t('online')),
    JOINING: badge('warning', t('being added')),
    FAILED: badge('bad', t('failed')),
    UNKNOWN: badge('warning', t('unknown')),
  };
  return h('li', { id: 'store', class: 'node' }, h('b', null, t('Store')), badges[store.state], details(line));
}

/**
 * @param {NodeRow} node
 * @param {Overview} overview
 * @param {Permission} permission
 */
function row(node, overview, permission) {
  const isSelf = node.node === overview.status.node;
  const serving = isOutdated() || node.silent ? [] : node.serving;
  const { tone, word } = stateOf(node.silent && node.state !== 'suspected' ? 'silent' : node.state);
  const isLate = !isSelf && node.heardMillisAgo >= 0 && (node.silent || node.pathsUp === 0);
  const { main, more } = nodeActions(node, permission);
  return h(
    'li',
    { key: node.node, class: 'node', 'data-node': node.node },
    h('b', null, node.node),
    badge(tone, word),
    details(
      serving.length > FEW ? t('runs {} services', serving.length) : serving.length > 0 && t('serves {}', serving.join(', ')),
      node.role === 'witness' && t('witness'),
      node.site,
      isSelf ? t('this node') : t('{} of {} paths', node.pathsUp, node.paths),
      isLate ? t('heard {}', ago(node.heardMillisAgo)) : node.pathsUp > 0 && node.roundTripMillis >= 0 && duration(node.roundTripMillis),
    ),
    controls(`node-${node.node}`, t('Actions for {}', node.node), more, main),
  );
}

/**
 * @param {string} state
 * @returns {{tone: Tone, word: string}}
 */
function stateOf(state) {
  /** @type {Record<string, string>} */
  const words = {
    online: t('online'),
    sick: t('sick'),
    silent: t('silent'),
    suspected: t('suspected'),
    lost: t('lost'),
    standby: t('drained'),
    maintenance: t('maintenance'),
    leaving: t('leaving'),
    stopped: t('stopped'),
    absent: t('absent'),
  };
  /** @type {Record<string, Tone>} */
  const tones = { online: 'good', lost: 'bad', standby: 'plain', maintenance: 'plain' };
  return { tone: tones[state] ?? 'warning', word: words[state] ?? state };
}
