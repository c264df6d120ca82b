// The demo: what its client gets, and buttons that break things.

import { pressDemoButton } from './actions.js';
import { badge, button, card, details } from './parts.js';
import { h } from './preact.js';
import { duration, t } from './text.js';

const COLOURS = 4;

/**
 * @param {DemoState} now
 * @param {Status} status
 */
export function demo(now, status) {
  const last = now.answers.at(-1);
  const groups = [...new Set(now.buttons.map((each) => each.group))];
  return card(
    'demo',
    t('Demo: a client asks {} twenty times a second', now.asked),
    h(
      'div',
      { class: 'heading' },
      h('span', { id: 'answer', role: 'status' }, last ? badge('good', t('{} answers', last)) : badge('bad', t('no answer'))),
      details(now.lastOutageMillis > 0 && t('last outage: {}', duration(now.lastOutageMillis)), t('two owners: {}', duration(now.twoOwnersMillis))),
    ),
    answers(now.answers, status.nodes.map((each) => each.node)),
    h(
      'div',
      { class: 'faults' },
      groups.map((group) =>
        h(
          'div',
          { key: group, role: 'group', 'aria-label': group },
          h('b', null, group),
          now.buttons.filter((each) => each.group === group).map((each) => button(each.label, () => pressDemoButton(each.command), `${each.label} ${group}`)),
        ),
      ),
    ),
  );
}

/**
 * @param {string[]} slices
 * @param {string[]} nodes
 */
function answers(slices, nodes) {
  const starts = [...slices.keys()].filter((index) => index === 0 || slices[index] !== slices[index - 1]);
  return h(
    'div',
    { class: 'answers', role: 'img', 'aria-label': t('Answers in the last minute') },
    starts.map((start, index) => {
      const node = slices[start];
      const style = { flexGrow: (starts[index + 1] ?? slices.length) - start };
      return h('span', { class: node ? `by-${nodes.indexOf(node) % COLOURS}` : 'none', style }, node);
    }),
  );
}
