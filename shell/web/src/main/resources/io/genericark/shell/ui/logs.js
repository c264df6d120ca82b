// The logs of all nodes, newest first.

import { badge, card, select } from './parts.js';
import { h } from './preact.js';
import { state, update } from './state.js';
import { clock, t } from './text.js';

/** @param {Status} status */
export function logs(status) {
  const log = state.log;
  /** @type {[string, string][]} */
  const levels = [
    ['error', t('Errors')],
    ['warn', t('Warnings and errors')],
    ['info', t('Normal detail')],
    ['trace', t('Full detail')],
  ];
  return card(
    'logs',
    t('Logs'),
    h(
      'div',
      { class: 'tools' },
      filter('node', t('Node'), named(t('All nodes'), status.nodes.map((each) => each.node))),
      filter('tag', t('Resource'), named(t('All resources'), status.resources.map((each) => each.tag))),
      filter('level', t('Level'), levels),
    ),
    log?.missing.map((note) => h('p', { class: 'problem warning' }, note)),
    log?.lines.length
      ? h('div', { class: 'scrolls', tabIndex: 0 }, h('table', null, h('tbody', null, log.lines.toReversed().map(line))))
      : h('p', null, log ? t('No lines match.') : t('Loading')),
  );
}

/**
 * @param {string} all
 * @param {string[]} names
 * @returns {[string, string][]}
 */
function named(all, names) {
  return ['', ...names].map((name) => [name, name || all]);
}

/**
 * @param {keyof PageState['logFilter']} name
 * @param {string} label
 * @param {[string, string][]} options
 */
function filter(name, label, options) {
  return select({ name, 'aria-label': label }, state.logFilter[name], options, (value) => update({ logFilter: { ...state.logFilter, [name]: value } }));
}

/** @param {Log['lines'][number]} logged */
function line({ atMillis, node, level, source, text, trace }) {
  return h(
    'tr',
    { key: `${node} ${atMillis} ${text}` },
    h('td', null, h('time', { class: 'dim' }, clock(atMillis))),
    h('td', null, node),
    h('td', { class: 'dim' }, source),
    h(
      'td',
      null,
      level === 'error' && [badge('bad', t('Error')), ' '],
      level === 'warn' && [badge('warning', t('Warning')), ' '],
      text,
      trace && h('details', null, h('summary', { class: 'dim' }, t('Stack trace')), h('pre', null, h('code', null, trace))),
    ),
  );
}
