// A form, or the question before a change. The browser keeps the focus in it, and Escape goes one step back.

import { agree, giveReason } from './actions.js';
import { refocus } from './focus.js';
import { form } from './form.js';
import { input } from './parts.js';
import { h } from './preact.js';
import { isOutdated, state, update } from './state.js';
import { t } from './text.js';

const LONGEST_REASON = 200;
/** More commands than this are folded, because they would hide the plan. */
const MOST_COMMANDS = 3;

let focused = '';

/** @param {Status} status */
export function dialog(status) {
  const { question, draft } = state;
  const stage = (question && 'question') || (draft && 'form') || '';
  /** @param {HTMLDialogElement | null} element */
  const ref = (element) => element && queueMicrotask(() => show(element, stage));
  /** @param {Event} event */
  const onCancel = (event) => {
    event.preventDefault(); // if the browser closes the dialog all the same, the next rendering opens it again
    update(question ? { question: null } : { draft: null });
  };
  return h('dialog', { ref, 'aria-labelledby': 'question', onCancel }, question ? content(question) : draft && form(draft, status));
}

/**
 * @param {HTMLDialogElement} element
 * @param {string} stage
 */
function show(element, stage) {
  if (!stage) {
    if (element.open) {
      element.close();
      refocus();
    }
  } else if (!element.open) {
    element.showModal();
  } else if (stage !== focused) {
    /** @type {HTMLElement | null} */ (element.querySelector('[autofocus]'))?.focus();
  }
  focused = stage;
}

/** @param {Question} question */
function content(question) {
  const { title, text, change, plan, refusal, isStale } = question;
  const changes = plan !== null && plan.steps.length > 0;
  const disabled = isStale || isOutdated();
  const leaving = (state.draft && t('Back')) || (refusal || (plan && !changes) ? t('Close') : t('Cancel'));
  return h(
    'div',
    { key: 'question' },
    h('h2', { id: 'question' }, title),
    refusal ? h('p', { class: 'problem bad', role: 'alert' }, refusal) : (!changes || text) && h('p', { role: 'status' }, summary(plan, text)),
    changes && isOutdated() && h('p', { class: 'problem bad', role: 'alert' }, t('This plan may be out of date. It is made again when the cluster is back.')),
    plan?.warnings.map((warning) => h('p', { class: 'problem warning' }, warning)),
    changes &&
      change.reason !== undefined &&
      h('label', { key: 'reason', class: 'reason' }, t('Reason (optional)'), input({ id: 'reason', maxLength: LONGEST_REASON }, change.reason, (reason) => giveReason(question, reason))),
    changes && [
      h('div', null, h('h3', null, t('Plan: nothing has been done yet')), h('ol', null, plan.steps.map((step) => h('li', null, step.text)))),
      h(
        'details',
        { open: plan.commands.length <= MOST_COMMANDS },
        h('summary', null, t('The same in a terminal')),
        h('pre', { class: 'command' }, plan.commands.map(commandLine)),
      ),
    ],
    h(
      'footer',
      { key: 'footer' },
      h(
        'div',
        { class: 'buttons' },
        // as in the shell, Enter alone means no
        h('button', { type: 'button', autofocus: true, onClick: () => update({ question: null }) }, leaving),
        changes &&
          (change.action === 'delete'
            ? h('button', { type: 'button', class: 'primary danger', disabled, onClick: agree }, t('Delete'))
            : h('button', { type: 'button', class: 'primary', disabled, onClick: agree }, t('Continue'))),
      ),
    ),
  );
}

/**
 * @param {Plan | null} plan
 * @param {string} text
 */
function summary(plan, text) {
  if (!plan) {
    return t('Working out the plan');
  }
  return plan.steps.length > 0 ? text : t('Nothing has to change.');
}

/**
 * Browsers break a line after a hyphen, which would split options and the names of nodes.
 *
 * @param {string} text
 */
function commandLine(text) {
  return h('code', null, text.split(' ').map((word, index) => [index > 0 && ' ', h('span', null, word)]));
}
