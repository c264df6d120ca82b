// What a user can do. Every change asks first, and shows the command that does the same.

import { post } from './api.js';
import { messageOf, state, update } from './state.js';
import { t } from './text.js';

/**
 * Carries out only the plan that was shown: the cluster may change while the user reads it.
 *
 * @param {string} tag
 * @param {string} node
 */
export async function askSwitchover(tag, node) {
  const question = { title: t('Move {} to {}?', tag, node), command: `ark switchover ${tag} --to ${node}`, steps: [], confirm: null };
  try {
    /** @type {Plan} */
    const plan = await post('plan', { tag, node });
    update({
      question: plan.steps.length
        ? { ...question, text: t('Clients get no answer during these steps:'), steps: plan.steps, confirm: () => run('APPLY', plan.id) }
        : { ...question, text: t('nothing has to change') },
    });
  } catch (error) {
    update({ question: { ...question, text: messageOf(error) } });
  }
}

/**
 * @param {'resource' | 'node'} kind
 * @param {string} name
 * @param {'on' | 'off'} position
 */
export function askMaintenance(kind, name, position) {
  const begins = position === 'on';
  const effect =
    kind === 'node'
      ? t('Its resources keep running, but are not checked, recovered or moved.')
      : t('It keeps running, but is not checked, recovered or moved.');
  ask(
    begins ? t('Put {} in maintenance?', name) : t('End the maintenance of {}?', name),
    begins ? effect : t('Checks, recovery and failover resume.'),
    `ark ${kind} maintenance ${name} ${position}`,
    () => run(`${kind}_MAINTENANCE_${position}`.toUpperCase(), name),
  );
}

/** @param {string} tag */
export function askClear(tag) {
  ask(t('Clear the failures of {}?', tag), t('Nodes on which it has failed are tried again at once.'), `ark resource clear ${tag}`, () =>
    run('CLEAR', tag),
  );
}

/**
 * @param {string} title
 * @param {string} text
 * @param {string} command
 * @param {() => Promise<string>} confirm
 */
function ask(title, text, command, confirm) {
  update({ question: { title, text, command, confirm, steps: [] } });
}

/**
 * @param {string} action
 * @param {string} subject
 * @returns {Promise<string>}
 */
async function run(action, subject) {
  return (await post('action', { action, subject })).text;
}

/** A refusal stays in the dialog, in place of the question. */
export async function agree() {
  const question = state.question;
  if (!question?.confirm || state.isBusy) {
    return;
  }
  update({ isBusy: true });
  try {
    update({ notice: await question.confirm(), question: null, isBusy: false });
  } catch (error) {
    update({ question: { ...question, text: messageOf(error), steps: [], confirm: null }, isBusy: false });
  }
}

export async function examine() {
  if (state.isExamining) {
    return;
  }
  update({ isExamining: true });
  try {
    update({ doctor: await post('doctor', {}), isExamining: false });
  } catch (error) {
    update({ notice: messageOf(error), isExamining: false });
  }
}

/** @param {string} command */
export async function pressDemoButton(command) {
  try {
    update({ notice: (await post('demo', { command })).text });
  } catch (error) {
    update({ notice: messageOf(error) });
  }
}
