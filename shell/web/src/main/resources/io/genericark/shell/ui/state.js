// Everything that the page shows, and how it is kept current.

import { readAddress, writeAddress } from './address.js';
import { LoggedOutError, RequestError, get, takeLogout } from './api.js';
import { language, t } from './text.js';

const POLL_MILLIS = 400;
const HIDDEN_POLL_MILLIS = 5000;
const LOG_MILLIS = 2000;
const EVIDENCE_MILLIS = 10000;

/** @type {PageState} */
export const state = {
  overview: null,
  receivedAt: 0,
  failure: '',
  isLoggedOut: false,
  hasLeft: takeLogout(),
  history: null,
  operation: '',
  doctor: null,
  isExamining: false,
  question: null,
  draft: null,
  notices: [],
  opened: '',
  menu: '',
  unfolded: new Map(),
  log: null,
  evidence: null,
  ...readAddress(),
};

let listener = () => {};
/** When the page asked for the last overview that was current. */
let currentAt = 0;
let historyKey = '';
let logKey = '';
let logReadAt = 0;
let isReadingLog = false;
let evidenceKey = '';
let evidenceReadAt = 0;
let isReadingEvidence = false;

/** Whether what is shown may have ended: without quorum, a node stops its services and cannot record that. */
export function isOutdated() {
  return Boolean(state.failure) || state.overview?.status.health === 'NO_QUORUM';
}

/** @param {() => void} next */
export function onChange(next) {
  listener = next;
}

/** @param {Partial<PageState>} change */
export function update(change) {
  Object.assign(state, change);
  listener();
  writeAddress(state);
}

/**
 * Replaces the notices of what has succeeded. A failure stays until it is closed, or until the outage in which it happened is over.
 *
 * @param {Notice['kind']} kind
 * @param {string} text
 * @param {boolean} isLasting for a failure that leaves work to do
 */
export function notify(kind, text, isLasting = kind !== 'failed') {
  const notice = { kind, text, at: performance.now(), isLasting };
  update({ notices: [...state.notices.filter((each) => each.kind !== 'done'), ...(text ? [notice] : [])] });
  return notice;
}

/** @param {Notice} notice */
export function dismissNotice(notice) {
  update({ notices: state.notices.filter((each) => each !== notice) });
}

/**
 * The browser's own words help nobody who runs a cluster, so they go to its console.
 *
 * @param {unknown} error
 */
export function messageOf(error) {
  if (error instanceof RequestError) {
    return error.message;
  }
  console.error(error);
  return t('This page has failed; the console of the browser says why. Next: reload it');
}

/**
 * Keeps the last data when a request fails: it is shown with its age.
 *
 * @param {() => void} onRecovery is called when the data is current again
 */
export async function poll(onRecovery) {
  try {
    const askedAt = performance.now();
    /** @type {Overview} */
    const overview = await get('overview', { filter: state.filter });
    const wasOutdated = isOutdated();
    update({ overview, receivedAt: performance.now(), failure: '', isLoggedOut: false, hasLeft: false });
    if (!isOutdated()) {
      if (wasOutdated) {
        update({ notices: state.notices.filter((each) => each.isLasting || each.at < currentAt) });
        onRecovery();
      }
      currentAt = askedAt;
    }
    refreshLog();
    refreshEvidence(overview.status);
    await refreshHistory(overview.status);
  } catch (error) {
    update({ failure: messageOf(error), isLoggedOut: error instanceof LoggedOutError });
  }
  setTimeout(() => poll(onRecovery), document.hidden ? HIDDEN_POLL_MILLIS : POLL_MILLIS);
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

/** A node that does not answer delays the log, so nothing waits for this. */
async function refreshLog() {
  const key = JSON.stringify([state.logFilter, language()]);
  if (state.view !== 'logs' || isReadingLog || (key === logKey && performance.now() - logReadAt < LOG_MILLIS)) {
    return;
  }
  isReadingLog = true;
  try {
    update({ log: await get('logs', state.logFilter) });
  } catch (error) {
    update({ log: { lines: state.log?.lines ?? [], missing: [messageOf(error)] } });
  }
  isReadingLog = false;
  logKey = key;
  logReadAt = performance.now();
}

/**
 * The standby and the history are asked only for the opened resource. A slow standby delays that, so nothing waits for this.
 *
 * @param {Status} status
 */
async function refreshEvidence(status) {
  const tag = state.opened;
  const key = [tag, status.index, language()].join(' ');
  const isCurrent = key === evidenceKey && performance.now() - evidenceReadAt < EVIDENCE_MILLIS;
  if (isReadingEvidence || isCurrent || !status.resources.some((each) => each.tag === tag)) {
    return;
  }
  isReadingEvidence = true;
  try {
    update({ evidence: { tag, facts: (await get('protection', { tag })).facts } });
  } catch (error) {
    update({ evidence: { tag, facts: [messageOf(error)] } });
  }
  isReadingEvidence = false;
  evidenceKey = key;
  evidenceReadAt = performance.now();
}
