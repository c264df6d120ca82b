// Words, times and numbers in the reader's language.

const STORED = 'ark-language';

let current = 'en';
/** @type {Map<string, string>} */
let catalogue = new Map();

export function language() {
  return current;
}

export function preferredLanguage() {
  return localStorage.getItem(STORED) ?? (navigator.language.startsWith('ja') ? 'ja' : 'en');
}

/** @param {string} code */
export async function chooseLanguage(code) {
  localStorage.setItem(STORED, code);
  await loadLanguage(code);
}

/** @param {string} code */
export async function loadLanguage(code) {
  catalogue = new Map(code === 'ja' ? Object.entries(await (await fetch('ja.json')).json()) : []);
  current = code;
  document.documentElement.lang = code;
}

/**
 * A template of the message catalogue with its values: `{}` is the next one, `{2}` the second.
 *
 * @param {string} template
 * @param {(string | number)[]} values
 */
export function t(template, ...values) {
  let next = 0;
  return (catalogue.get(template) ?? template).replace(/\{(\d*)\}/g, (_, number) => String(values[number ? number - 1 : next++]));
}

/** @param {number} millis */
export function duration(millis) {
  if (millis < 1000) {
    return t('{} ms', Math.round(millis));
  }
  return millis < 10000 ? t('{} s', (millis / 1000).toFixed(1)) : roughly(millis);
}

/** @param {number} millis */
export function ago(millis) {
  return millis < 1000 ? t('just now') : t('{} ago', roughly(millis));
}

/** @param {number} millis */
function roughly(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 120) {
    return t('{} s', seconds);
  }
  return seconds < 7200 ? t('{} min', Math.floor(seconds / 60)) : t('{} h', Math.floor(seconds / 3600));
}

/**
 * The time of day, with the date unless it is today.
 *
 * @param {number} millis
 */
export function clock(millis) {
  const time = new Date(millis);
  const date = time.toDateString() === new Date().toDateString() ? {} : /** @type {const} */ ({ month: 'short', day: 'numeric' });
  return time.toLocaleString(current, { ...date, hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' });
}
