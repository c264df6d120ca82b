// The forms that create, edit and extend a resource. Their fields come from the description of its kit.

import { chooseKit, describe, edit, review, without } from './draft.js';
import { checkbox, input, select } from './parts.js';
import { h } from './preact.js';
import { FEW } from './services.js';
import { update } from './state.js';
import { t } from './text.js';

/** @typedef {import('./parts.js').Children} Children */

const LOWEST_PRIORITY = 999;

/**
 * @param {Draft} draft
 * @param {Status} status
 */
export function form(draft, status) {
  const { action, tag, form: described } = draft;
  const nodes = status.nodes.filter((each) => each.role !== 'witness').map((each) => each.node);
  const isComplete = action === 'extend' || described !== null;
  /** @param {Event} event */
  const onSubmit = (event) => {
    event.preventDefault();
    return isComplete ? review(draft) : describeMember(draft);
  };
  return h(
    'form',
    { key: 'form', onSubmit },
    h('h2', { id: 'question' }, { create: t('Create resource'), edit: t('Edit {}', tag), extend: t('Nodes of {}', tag) }[action]),
    action === 'create' && identity(draft),
    action === 'edit' && described && h('p', { class: 'dim' }, described.kit, ': ', described.summary),
    draft.isLoading && h('p', { role: 'status', class: 'dim' }, t('Loading')),
    described && [parameters(draft, described, nodes), needs(draft, status)],
    isComplete && action !== 'edit' && extensions(draft, nodes),
    described && policies(draft, described),
    h(
      'footer',
      { key: 'footer' },
      draft.error && h('p', { class: 'problem bad', role: 'alert' }, draft.error),
      h(
        'div',
        { class: 'buttons' },
        described && checkbox('now', action === 'create' ? t('Start it now') : t('Restart it now, if it runs with old parameters'), draft.now, (now) => edit({ now })),
        h('button', { type: 'button', autofocus: action !== 'create', onClick: () => update({ draft: null }) }, t('Cancel')),
        h('button', { type: 'submit', class: 'primary' }, isComplete ? t('Show the plan') : t('Continue')),
      ),
    ),
  );
}

/**
 * @param {string} id
 * @param {Children} label
 * @param {Children[]} children
 */
function field(id, label, ...children) {
  return h('div', { key: id, class: 'field' }, h('label', { for: id }, label), ...children);
}

/** @param {string} text */
function help(text) {
  return text ? h('span', { class: 'dim' }, text) : null;
}

/**
 * @param {string} id
 * @param {string[]} values
 */
function suggestions(id, values) {
  return h('datalist', { id }, values.map((value) => h('option', { key: value, value })));
}

/** @param {Draft} draft */
function describeMember({ choice, member, form: described, isLoading }) {
  return member.trim() && !described && !isLoading ? describe(choice + member.trim()) : null;
}

/** @param {Draft} draft */
function identity(draft) {
  const { kits, families } = draft.choices ?? { kits: [], families: [] };
  const family = families.find((each) => `${each.name}:` === draft.choice);
  /** @type {[string, string][]} */
  const options = [['', t('Choose a kit')]];
  kits.forEach((each) => options.push([each.name, `${each.name} – ${each.summary}`]));
  families.forEach((each) => options.push([`${each.name}:`, `${each.name}:… – ${each.summary}`]));
  /** @param {string} choice */
  const choose = (choice) => {
    chooseKit(choice, '');
    return kits.some((each) => each.name === choice) && describe(choice);
  };
  const member = { id: 'member', list: 'members', required: true, onBlur: () => describeMember(draft) };
  return h(
    'div',
    null,
    field('tag', t('Name'), input({ id: 'tag', required: true, autofocus: true }, draft.tag, (tag) => edit({ tag }))),
    field('kit', t('Kit'), select({ id: 'kit', required: true }, draft.choice, options, choose)),
    family && field('member', t('Unit or agent'), input(member, draft.member, (text) => chooseKit(draft.choice, text)), suggestions('members', family.members)),
  );
}

/**
 * @param {Draft} draft
 * @param {Form} described
 * @param {string[]} nodes
 */
function parameters(draft, described, nodes) {
  const ordered = [...described.parameters.filter((each) => each.required), ...described.parameters.filter((each) => !each.required)];
  return ordered.length > 0 && h('fieldset', null, h('legend', null, t('Parameters')), ordered.map((each) => parameter(draft, described, each, nodes)));
}

/**
 * @param {Draft} draft
 * @param {Form} described
 * @param {Field} spec
 * @param {string[]} nodes
 */
function parameter(draft, described, spec, nodes) {
  const isPerNode = draft.perNode.includes(spec.name);
  /**
   * @param {string} name
   * @param {string} preset
   */
  const entry = (name, preset) => {
    const isHidden = described.hidden.includes(name);
    const attributes = { id: `parameter-${name}`, required: spec.required && !isPerNode && !isHidden };
    const value = draft.values.get(name) ?? '';
    /** @param {string} text */
    const set = (text) => edit({ values: new Map(draft.values).set(name, text) });
    return spec.choices.length > 0
      ? choice(attributes, value, spec.choices, preset, set)
      : input({ ...attributes, placeholder: isHidden ? t('unchanged') : preset }, value, set);
  };
  const perNode = { type: 'button', class: 'link', 'aria-label': t('Per node: {}', spec.name), onClick: () => edit({ perNode: [...draft.perNode, spec.name] }) };
  return field(
    `parameter-${spec.name}`,
    [spec.name, spec.required && h('span', { class: 'required' }, t('required'))],
    entry(spec.name, spec.preset),
    !isPerNode && nodes.length > 1 && h('button', perNode, t('Per node')),
    isPerNode &&
      nodes.map((node) => [
        h('label', { class: 'own', for: `parameter-${node}/${spec.name}` }, node),
        entry(`${node}/${spec.name}`, draft.values.get(spec.name) || spec.preset),
      ]),
    help([spec.help, spec.type !== 'text' && spec.type].filter(Boolean).join(' · ')),
    spec.isPassword && help(t('Enter secret:FILE to keep the password in a file of ark.kits.secrets-dir on each node.')),
  );
}

/**
 * @param {object} attributes
 * @param {string} value
 * @param {string[]} choices
 * @param {string} preset
 * @param {(value: string) => void} onChoice
 */
function choice(attributes, value, choices, preset, onChoice) {
  const unset = preset ? t('default: {}', preset) : '';
  return select(attributes, value, [...new Set(['', ...choices, value])].map((each) => [each, each || unset]), onChoice);
}

/**
 * @param {Draft} draft
 * @param {Status} status
 */
function needs(draft, status) {
  const others = status.resources.map((each) => each.tag).filter((tag) => draft.action === 'create' || tag !== draft.tag);
  /** @param {string} tag */
  const option = (tag) =>
    checkbox(`needs-${tag}`, tag, draft.needs.includes(tag), (isNeeded) => edit({ needs: isNeeded ? [...draft.needs, tag] : without(draft.needs, [tag]) }));
  const text = draft.needsSearch.trim();
  const found = others.filter((tag) => folded(tag).includes(folded(text)));
  // the search hides nothing that is ticked
  const listed = new Set([...draft.neededBefore, ...draft.needs.filter((tag) => !found.includes(tag)), ...found]);
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    if (event.key === 'Enter' && !event.isComposing) {
      event.preventDefault(); // it would submit the form
    }
  };
  const search = { type: 'search', placeholder: t('Search by name'), 'aria-label': t('Search by name'), onKeyDown };
  return (
    others.length > 0 &&
    h(
      'fieldset',
      { id: 'needs' },
      h('legend', null, t('Needs')),
      (others.length > FEW || text) && input(search, draft.needsSearch, (needsSearch) => edit({ needsSearch })),
      h('div', null, [...listed].map(option)),
      found.length === 0 && h('p', { class: 'nothing', role: 'status' }, t('no resource matches {}', text)),
      help(t('What it needs starts before it, and on the same node.')),
    )
  );
}

/** @param {string} text */
function folded(text) {
  return text.normalize('NFKC').toLowerCase();
}

/**
 * @param {Draft} draft
 * @param {string[]} nodes
 */
function extensions(draft, nodes) {
  const rows = nodes.map((node) => {
    const priority = draft.priorities.get(node);
    /** @param {string} text */
    const set = (text) => edit({ priorities: new Map(draft.priorities).set(node, text) });
    const add = () => set(String(Math.max(0, ...[...draft.priorities.values()].map(Number)) + 1));
    const remove = () => edit({ priorities: new Map([...draft.priorities].filter(([each]) => each !== node)) });
    const id = `priority-${node}`;
    return h(
      'div',
      { key: node, class: 'extension' },
      checkbox(`node-${node}`, node, priority !== undefined, (isChosen) => (isChosen ? add() : remove())),
      priority !== undefined && [
        h('label', { for: id, class: 'dim' }, t('Priority')),
        input({ id, type: 'number', min: 1, max: LOWEST_PRIORITY, required: true }, priority, set),
      ],
    );
  });
  const text = draft.action === 'extend' ? t('This applies to the whole service. Priority 1 is tried first.') : t('Priority 1 is tried first.');
  return h('fieldset', null, h('legend', null, t('Nodes')), rows, help(text));
}

/**
 * @param {Draft} draft
 * @param {Form} described
 */
function policies(draft, described) {
  const fields = described.policies.map((spec) => {
    const id = `policy-${spec.name}`;
    const value = draft.policies.get(spec.name) ?? '';
    /** @param {string} text */
    const enter = (text) => edit({ policies: new Map(draft.policies).set(spec.name, text) });
    // a choice with a digit is only an example
    const isListed = spec.choices.length > 0 && !spec.choices.some((each) => /\d/.test(each));
    const control = isListed
      ? select({ id }, value || spec.preset, spec.choices.map((each) => [each, each]), enter)
      : input({ id, placeholder: spec.preset, required: draft.action === 'edit' && Boolean(spec.preset) }, value, enter);
    return field(id, spec.name, control, help(spec.help));
  });
  /** @param {Event} event */
  const onToggle = (event) => edit({ showsPolicies: /** @type {HTMLDetailsElement} */ (event.target).open });
  const onInvalidCapture = () => edit({ showsPolicies: true });
  return h('details', { key: 'policies', open: draft.showsPolicies, onToggle, onInvalidCapture }, h('summary', null, t('Policies')), fields);
}
