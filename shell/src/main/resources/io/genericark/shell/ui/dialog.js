// The question before a change. The browser keeps the focus in it, and closes it on Escape.

import { agree } from './actions.js';
import { command } from './parts.js';
import { h } from './preact.js';
import { state, update } from './state.js';
import { t } from './text.js';

/** @param {Question | null} question */
export function dialog(question) {
  /** @param {HTMLDialogElement | null} element */
  const ref = (element) => {
    if (element && element.open !== Boolean(question)) {
      queueMicrotask(() => (question ? element.showModal() : element.close()));
    }
  };
  return h('dialog', { ref, 'aria-labelledby': 'question', onCancel: dismiss }, question && content(question));
}

function dismiss() {
  update({ question: null });
}

/** @param {Question} question */
function content(question) {
  return [
    h('h2', { id: 'question' }, question.title),
    h('p', { role: 'status' }, question.text),
    question.steps.length > 0 && h('ol', null, question.steps.map((step) => h('li', { class: step.kind === 'DECIDED' ? 'dim' : 'acts' }, step.text))),
    h('p', { class: 'dim' }, t('The same in a terminal:'), ' ', command(question.command)),
    h(
      'div',
      { class: 'buttons' },
      // as in the shell, Enter alone means no
      h('button', { type: 'button', autofocus: true, onClick: dismiss }, question.confirm ? t('Cancel') : t('Close')),
      question.confirm && h('button', { type: 'button', class: 'primary', 'aria-disabled': state.isBusy, onClick: agree }, t('Continue')),
    ),
  ];
}
