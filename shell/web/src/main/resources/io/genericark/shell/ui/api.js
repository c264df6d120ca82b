// Requests to the process that serves this page.

import { language, t } from './text.js';

// Browsers send a cookie to every port of its host. Storage belongs to one port, so another user's server never learns this key.
const KEY = 'ark-session-key';
const HAS_LEFT = 'ark-has-left';
const UNAUTHORIZED = 401;
const READ_MILLIS = 5000;

/** A failure whose message is meant for the user. */
export class RequestError extends Error {}

export class LoggedOutError extends RequestError {}

/** Only some commands of a change have run. The message lists the others. */
export class UnfinishedError extends RequestError {}

/** Exchanges the token of a one-time link for a session. */
export async function logIn() {
  const token = location.hash.slice(1);
  if (token) {
    history.replaceState(null, '', location.pathname + location.search);
    localStorage.setItem(KEY, (await post('session', { token })).key);
  }
}

export async function logOut() {
  await post('logout', {});
  localStorage.removeItem(KEY);
  sessionStorage.setItem(HAS_LEFT, 'yes');
}

/** Whether the user has logged out before this page was loaded. Says so only once. */
export function takeLogout() {
  const hasLeft = sessionStorage.getItem(HAS_LEFT) !== null;
  sessionStorage.removeItem(HAS_LEFT);
  return hasLeft;
}

/**
 * @param {string} path
 * @param {Record<string, string>} [query]
 */
export function get(path, query = {}) {
  return request(path, query, { signal: AbortSignal.timeout(READ_MILLIS) });
}

/**
 * @param {string} path
 * @param {object} body
 */
export function post(path, body) {
  return request(path, {}, { method: 'POST', body: JSON.stringify(body) });
}

/**
 * @param {string} path
 * @param {Record<string, string>} query
 * @param {RequestInit} options
 * @returns {Promise<any>}
 */
async function request(path, query, options) {
  const headers = { 'Content-Type': 'application/json', 'X-Ark-Key': localStorage.getItem(KEY) ?? '' };
  let response;
  let answer;
  try {
    response = await fetch(`api/${path}?${new URLSearchParams({ ...query, language: language() })}`, { ...options, headers });
    // the time may also run out while the body arrives, and a proxy may answer with a page of its own
    answer = await response.json();
  } catch (cause) {
    throw new RequestError(t('ark ui does not answer. Next: check that it still runs'), { cause });
  }
  if (!response.ok) {
    const Failure = (response.status === UNAUTHORIZED && LoggedOutError) || (answer.isUnfinished && UnfinishedError) || RequestError;
    throw new Failure(answer.error);
  }
  return answer;
}
