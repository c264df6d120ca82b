// Small elements that all sections use. Text is always a child of an element, never markup.

import { h } from './preact.js';

/** @typedef {import('./preact.js').ComponentChildren} Children */

/**
 * @param {string} id
 * @param {string} title
 * @param {Children[]} children
 */
export function card(id, title, ...children) {
  return h('section', { id, key: id, class: 'card', 'aria-labelledby': `${id}-title` }, h('h2', { id: `${id}-title` }, title), ...children);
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
  return text ? h('code', { class: 'command' }, text) : null;
}

/**
 * @param {string} label
 * @param {() => void} onClick
 * @param {string} [name] for screen readers, where the label alone does not say what it acts on
 */
export function button(label, onClick, name) {
  return h('button', { type: 'button', key: name ?? label, onClick, 'aria-label': name }, label);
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
