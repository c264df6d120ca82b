// Everything that the page shows, and how it is kept current.

import { LoggedOutError, get } from './api.js';
import { language } from './text.js';

const POLL_MILLIS = 400;
const HIDDEN_POLL_MILLIS = 5000;

/** @type {PageState} */
export const state = {
  overview: null,
  receivedAt: 0,
  failure: '',
  isLoggedOut: false,
  history: null,
  operation: '',
  doctor: null,
  isExamining: false,
  question: null,
  isBusy: false,
  notice: '',
};

let listener = () => {};
let historyKey = '';

/** @param {() => void} next */
export function onChange(next) {
  listener = next;
}

/** @param {Partial<PageState>} change */
export function update(change) {
  Object.assign(state, change);
  listener();
}

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

/** Keeps the last data when a request fails: it is shown with its age. */
export async function poll() {
  try {
    /** @type {Overview} */
    const overview = await get('overview');
    update({ overview, receivedAt: performance.now(), failure: '', isLoggedOut: false });
    await refreshHistory(overview.status);
  } catch (error) {
    update({ failure: messageOf(error), isLoggedOut: error instanceof LoggedOutError });
  }
  setTimeout(poll, document.hidden ? HIDDEN_POLL_MILLIS : POLL_MILLIS);
}

/**
 * The node reads its history from the disk, so it is asked only after a change.
 *
 * @param {Status} status
 */
async function refreshHistory(status) {
  const key = [status.node, status.index, state.operation, language()].join(' ');
  if (key !== historyKey || state.history?.timeline?.operation.result === 'IN_PROGRESS') {
    update({ history: await get('history', { operation: state.operation }) });
    historyKey = key;
  }
}
