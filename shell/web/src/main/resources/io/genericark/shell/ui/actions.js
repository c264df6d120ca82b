// What a user can do. Every change first shows its plan, and the commands that do the same.

import { UnfinishedError, logOut, post } from './api.js';
import { dismissNotice, messageOf, notify, state, update } from './state.js';
import { t } from './text.js';

/**
 * @param {string} tag
 * @param {Scope} scope
 * @param {string} [node]
 */
export function askStart(tag, scope, node) {
  return ask(node ? t('Start {} on {}?', tag, node) : t('Start {}?', tag), '', { action: 'start', tag, scope, node });
}

/**
 * @param {string} tag
 * @param {Scope} scope
 */
export function askStop(tag, scope) {
  return ask(t('Stop {}?', tag), t('It stays out of service until it is started again.'), { action: 'stop', tag, scope, reason: '' });
}

/** @param {string} tag */
export function askRestart(tag) {
  return ask(t('Restart {}?', tag), t('Clients get no answer during these steps.'), { action: 'restart', tag, reason: '' });
}

/**
 * @param {string} tag
 * @param {string} node
 */
export function askMove(tag, node) {
  return ask(t('Move {} to {}?', tag, node), t('Clients get no answer during these steps.'), { action: 'move', tag, node });
}

/**
 * @param {string} tag
 * @param {string} node
 */
export function askPrefer(tag, node) {
  return ask(t('Let {} prefer {}?', tag, node), t('The node is tried first at the next start or failover.'), { action: 'prefer', tag, node });
}

/** @param {string} tag */
export function askClear(tag) {
  return ask(t('Clear the failures of {}?', tag), t('Nodes on which it has failed are tried again at once.'), { action: 'clear', tag });
}

/**
 * @param {string} tag
 * @param {'approve' | 'reject'} answer
 */
export function askFailover(tag, answer) {
  return ask(answer === 'approve' ? t('Let {} fail over?', tag) : t('Reject the failover of {}?', tag), '', { action: 'answer', tag, answer });
}

/**
 * @param {string} tag
 * @param {Scope} scope
 */
export function askDelete(tag, scope) {
  const title = scope === 'hierarchy' ? t('Delete {} with all its resources?', tag) : t('Delete {}?', tag);
  return ask(title, t('The definition is deleted for good. Files and data on the nodes stay.'), { action: 'delete', tag, scope, reason: '' });
}

/**
 * @param {string} tag
 * @param {'on' | 'off'} position
 */
export function askMaintenance(tag, position) {
  return maintenance(tag, t('It keeps running, but is not checked, recovered or moved.'), { action: 'resource-maintenance', tag, position });
}

/**
 * @param {string} node
 * @param {'on' | 'off'} position
 */
export function askNodeMaintenance(node, position) {
  return maintenance(node, t('Its resources keep running, but are not checked, recovered or moved.'), { action: 'node-maintenance', node, position });
}

/**
 * @param {string} name
 * @param {string} effect
 * @param {Change} change
 */
function maintenance(name, effect, change) {
  return change.position === 'on'
    ? ask(t('Put {} in maintenance?', name), effect, change)
    : ask(t('End the maintenance of {}?', name), t('Checks, recovery and failover resume.'), change);
}

/**
 * @param {string} node
 * @param {'on' | 'off'} position
 */
export function askDrain(node, position) {
  const change = { action: 'drain', node, position };
  return position === 'on'
    ? ask(t('Drain {}?', node), t('Its services move to other nodes, or stop if they cannot. It gets no new ones.'), change)
    : ask(t('Let {} run services again?', node), '', change);
}

/**
 * @param {string} title
 * @param {string} text
 * @param {Change} change
 */
export function ask(title, text, change) {
  return makePlan({ title, text, change, plan: null, refusal: '' });
}

/**
 * The reason is part of the commands, so it needs a new plan. The old one stays on the screen meanwhile.
 *
 * @param {Question} question
 * @param {string} reason
 */
export function giveReason(question, reason) {
  return makePlan({ ...question, change: { ...question.change, reason }, isStale: true });
}

/** A plan or a refusal from before the end of an outage says nothing about the cluster now. */
export function renewPlan() {
  return state.question && makePlan({ ...state.question, plan: null, refusal: '' });
}

/** @param {Question} question */
async function makePlan(question) {
  update({ question });
  const answer = await post('plan', question.change).then(
    (plan) => ({ plan, refusal: '', isStale: false }),
    (error) => ({ refusal: messageOf(error) }),
  );
  if (state.question === question) {
    update({ question: { ...question, ...answer } });
  }
}

/** Carries out only the plan that was shown: the cluster may change while the user reads it. The page stays usable meanwhile. */
export async function agree() {
  const question = state.question;
  if (!question?.plan) {
    return;
  }
  update({ question: null, draft: null });
  const running = notify('running', t('Running: {}', question.plan.commands.join('\n')));
  try {
    notify('done', (await post('apply', { ...question.change, plan: question.plan.id })).text);
  } catch (error) {
    notify('failed', messageOf(error), error instanceof UnfinishedError);
  }
  dismissNotice(running);
}

export async function examine() {
  if (state.isExamining) {
    return;
  }
  update({ isExamining: true });
  try {
    update({ doctor: await post('doctor', {}) });
  } catch (error) {
    notify('failed', messageOf(error));
  }
  update({ isExamining: false });
}

export async function leave() {
  try {
    await logOut();
    location.reload();
  } catch (error) {
    notify('failed', messageOf(error));
  }
}

/** @param {string} command */
export async function pressDemoButton(command) {
  try {
    notify('done', (await post('demo', { command })).text);
  } catch (error) {
    notify('failed', messageOf(error));
  }
}
