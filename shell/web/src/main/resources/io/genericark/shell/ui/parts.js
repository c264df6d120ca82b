// Small elements that all sections use. Text is always a child of an element, never markup.

import { h } from './preact.js';
import { t } from './text.js';

/** @typedef {import('./preact.js').ComponentChildren} Children */

/**
 * @param {string} id
 * @param {string} title
 * @param {Children[]} children
 */
export function card(id, title, ...children) {
  return h('section', { id, key: id, class: 'card', tabIndex: -1, 'aria-labelledby': `${id}-title` }, h('h2', { id: `${id}-title` }, title), ...children);
}

/**
 * Colour never stands alone: a state always has its word.
 *
 * @param {Tone} tone
 * @param {string} word
 */
export function badge(tone, word) {
  return h('span', { class: `badge ${tone}` }, word);
}

/** @param {string} text */
export function command(text) {
  return h('code', { class: 'command' }, text);
}

/**
 * What to do next, with a line for each way. Only its real commands are set for copying.
 * @param {string} text
 * @param {string[]} commands
 */
export function advice(text, commands = []) {
  const longestFirst = [...commands].sort((a, b) => b.length - a.length);
  return text ? h('span', { class: 'advice' }, h('span', null, t('Next: {}', '')), h('span', null, withCommands(text, longestFirst))) : null;
}

/**
 * @param {string} text
 * @param {string[]} commands the longest first, because one may begin with another
 * @returns {(string | ReturnType<typeof command>)[]}
 */
function withCommands(text, [first, ...rest]) {
  if (first === undefined) return [text];
  return text.split(first).flatMap((part, index) => [...(index > 0 ? [command(first)] : []), ...withCommands(part, rest)]);
}

/**
 * @param {string} label
 * @param {() => void} onClick
 * @param {string} [name] for screen readers, where the label alone does not say what it acts on
 */
export function button(label, onClick, name) {
  return h('button', { type: 'button', key: name ?? label, onClick, 'aria-label': name }, label);
}

/**
 * @param {object} attributes
 * @param {string} value
 * @param {[string, string][]} options value and label
 * @param {(value: string) => void} onChoice
 */
export function select(attributes, value, options, onChoice) {
  /** @param {Event} event */
  const onChange = (event) => onChoice(/** @type {HTMLSelectElement} */ (event.target).value);
  return h('select', { ...attributes, value, onChange }, options.map(([each, label]) => h('option', { key: each, value: each }, label)));
}

/**
 * An input would drop the line breaks of a value, so such a value gets a text area.
 *
 * @param {object} attributes
 * @param {string} value
 * @param {(value: string) => void} onText
 */
export function input(attributes, value, onText) {
  /** @param {Event} event */
  const onInput = (event) => onText(/** @type {HTMLInputElement} */ (event.target).value);
  return h(value.includes('\n') ? 'textarea' : 'input', { autocomplete: 'off', spellcheck: false, ...attributes, value, onInput });
}

/**
 * @param {string} name
 * @param {string} label
 * @param {boolean} checked
 * @param {(checked: boolean) => void} onCheck
 */
export function checkbox(name, label, checked, onCheck) {
  return h('label', { key: name, class: 'check' }, h('input', { type: 'checkbox', name, checked, onChange: () => onCheck(!checked) }), label);
}

/** @param {(string | false)[]} facts */
export function details(...facts) {
  return h('span', { class: 'dim' }, facts.filter(Boolean).join(' · '));
}

/** @param {string} severity @returns {Tone} */
export function toneOf(severity) {
  if (severity === 'ERROR') {
    return 'bad';
  }
  return severity === 'WARNING' ? 'warning' : 'plain';
}

/**
 * The number of an event or problem, if it has one.
 *
 * @param {string} text
 */
export function number(text) {
  return text && h('span', { class: 'number dim', title: `ark why ${text}` }, `${text} `);
}
