// What a user enters into a form, and the resulting change.

import { ask } from './actions.js';
import { get, post } from './api.js';
import { messageOf, state, update } from './state.js';
import { t } from './text.js';

/** Counts the loads, so that an answer is dropped when the user has gone on. */
let loads = 0;

/** @param {NodeRow[]} nodes */
export function openCreate(nodes) {
  open('create', '', { priorities: new Map(nodes.map((each, index) => [each.node, String(index + 1)])) });
  return load(async () => ({ choices: await get('kits') }));
}

/** @param {ResourceRow} resource */
export function openEdit(resource) {
  open('edit', resource.tag, { neededBefore: resource.children, needs: resource.children });
  return loadForm({ tag: resource.tag });
}

/**
 * @param {string} tag
 * @param {Record<string, number>} priorities
 */
export function openExtend(tag, priorities) {
  open('extend', tag, { priorities: new Map(Object.entries(priorities).map(([node, priority]) => [node, String(priority)])) });
}

/**
 * @param {Draft['action']} action
 * @param {string} tag
 * @param {Partial<Draft>} given
 */
function open(action, tag, given) {
  loads++;
  const kit = { choices: null, choice: '', member: '', form: null, isLoading: false, showsPolicies: false, error: '' };
  const entries = { values: new Map(), perNode: [], policies: new Map(), priorities: new Map(), neededBefore: [], needs: [], needsSearch: '', now: false };
  update({ draft: { action, tag, ...kit, ...entries, ...given } });
}

/** @param {Partial<Draft>} change */
export function edit(change) {
  if (state.draft) {
    update({ draft: { ...state.draft, ...change } });
  }
}

/**
 * Forgets the parameters of the kit that was chosen before.
 *
 * @param {string} choice
 * @param {string} member
 */
export function chooseKit(choice, member) {
  loads++;
  edit({ choice, member, form: null, isLoading: false, error: '' });
}

/** @param {string} kit */
export function describe(kit) {
  return loadForm({ kit });
}

/** @param {{kit: string} | {tag: string}} subject */
function loadForm(subject) {
  return load(async () => {
    /** @type {Form} */
    const form = await post('form', subject);
    const own = [...Object.keys(form.values), ...form.hidden].filter((name) => name.includes('/'));
    const perNode = own.map((name) => name.slice(name.indexOf('/') + 1));
    return { form, perNode, values: new Map(Object.entries(form.values)), policies: new Map(Object.entries(form.policyValues)) };
  });
}

/** @param {() => Promise<Partial<Draft>>} fetchPart */
async function load(fetchPart) {
  const own = ++loads;
  edit({ isLoading: true, error: '' });
  const part = await fetchPart().catch((error) => ({ error: messageOf(error) }));
  if (own === loads) {
    edit({ ...part, isLoading: false });
  }
}

/** @param {Draft} draft */
export function review(draft) {
  const { action, form, needs, neededBefore } = draft;
  const tag = draft.tag.trim();
  const priorities = Object.fromEntries([...draft.priorities].map(([node, priority]) => [node, Number(priority)]));
  if (action === 'extend') {
    ask(t('Change the nodes of {}?', tag), '', { action, tag, priorities });
  } else if (form) {
    const values = changed(draft.values, form.values);
    const parameters = Object.fromEntries(values.filter(([, value]) => value !== ''));
    const policies = Object.fromEntries(changed(draft.policies, form.policyValues));
    // the way back from a refusal must show the value that was refused
    edit({ showsPolicies: draft.showsPolicies || Object.keys(policies).length > 0 });
    if (action === 'create') {
      ask(t('Create {}?', tag), '', { action, tag, kit: form.kit, parameters, policies, priorities, needs, starts: draft.now });
    } else {
      const unset = values.filter(([, value]) => value === '').map(([name]) => name);
      const dependencies = { needs: without(needs, neededBefore), needsNoLonger: without(neededBefore, needs) };
      ask(t('Change {}?', tag), '', { action, tag, parameters, unset, policies, ...dependencies, restarts: draft.now });
    }
  }
}

/**
 * @param {Map<string, string>} entered
 * @param {Record<string, string>} before
 */
function changed(entered, before) {
  return [...entered].filter(([name, value]) => value !== (Object.hasOwn(before, name) ? before[name] : ''));
}

/**
 * @param {string[]} all
 * @param {string[]} others
 */
export function without(all, others) {
  return all.filter((each) => !others.includes(each));
}
