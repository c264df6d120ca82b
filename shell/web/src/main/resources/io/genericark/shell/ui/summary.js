// The first lines: whether all is well, who serves, how old this is, and what to do about each problem.

import { leave } from './actions.js';
import { menu } from './menu.js';
import { advice, badge, number, toneOf } from './parts.js';
import { h } from './preact.js';
import { isSilent } from './services.js';
import { isOutdated, messageOf, notify, state, update } from './state.js';
import { ago, chooseLanguage, language, t } from './text.js';

const MOST_NAMED = 2;
const MOST_STOPS = 3;

/** The notes about files that differ between nodes. Other notes describe a lasting set-up, and would always fill the page. */
const FILE_NOTES = ['ARK2130', 'ARK2131'];

/** @param {Status} status */
export function title(status) {
  return `${status.cluster}: ${health(status).word}`;
}

/**
 * @param {Status} status
 * @returns {{tone: Tone, word: string}}
 */
function health(status) {
  const count = status.problems.filter((each) => !each.cause).length;
  if (state.failure) {
    return { tone: 'bad', word: t('Not connected') };
  }
  if (status.health === 'NO_QUORUM') {
    return { tone: 'bad', word: t('No quorum') };
  }
  // a suspected node is among the problems
  const silent = status.nodes.find((each) => each.silent && each.state !== 'suspected');
  if (silent) {
    return { tone: 'warning', word: t('{} is silent', silent.node) };
  }
  if (count > 0) {
    return { tone: 'warning', word: count === 1 ? t('1 problem') : t('{} problems', count) };
  }
  const verdicts = status.protection.map((each) => each.verdict);
  const exposed = verdicts.filter((each) => each === 'NOT_PROTECTED').length;
  if (exposed > 0) {
    return { tone: 'warning', word: exposed === 1 ? t('1 service is not protected') : t('{} services are not protected', exposed) };
  }
  if (verdicts.includes('UNKNOWN')) {
    return { tone: 'plain', word: t('Protection is not known yet') };
  }
  const stopped = stoppedServices(status).length;
  if (stopped > 0) {
    return { tone: 'plain', word: stopped === 1 ? t('1 service is stopped') : t('{} services are stopped', stopped) };
  }
  return { tone: 'good', word: verdicts.includes('RESTARTS_IN_PLACE') ? t('Running on a single server') : t('All is well') };
}

/**
 * The services that are not wanted, or whose application is stopped, with what still runs of each.
 * @param {Status} status
 */
function stoppedServices(status) {
  const resources = new Map(status.resources.map((each) => [each.tag, each]));
  return status.hierarchies
    .filter((each) => !each.serving && (each.inService || (resources.get(each.name)?.goal ?? each.wanted) !== 'IN_SERVICE'))
    .map(({ name, owner, members }) => ({
      name,
      owner,
      stopped: [name, ...members].map((tag) => resources.get(tag)?.stopped).find(Boolean),
      running: members.filter((tag) => ['ISP', 'ISU'].includes(resources.get(tag)?.state ?? '')),
    }));
}

/**
 * Who has stopped which service. One that was never started needs no explanation.
 * @param {Status} status
 */
function stops(status) {
  const all = stoppedServices(status).filter((each) => each.stopped || each.running.length > 0);
  const lines = all.slice(0, MOST_STOPS).map(({ name, owner, stopped, running }) => [
    h('span', null, h('b', null, name), ' ', stopped),
    running.length > 0 && !isOutdated() && !isSilent(status, owner) && h('span', { class: 'advice' }, t('Still in service on {}: {}', owner, running.join(', '))),
  ]);
  const more = all.length > MOST_STOPS ? [h('span', null, t('{} more; the filter state=stopped lists them', all.length - MOST_STOPS))] : [];
  return [...lines, ...more].map((line) => h('p', { class: 'problem plain stop' }, badge('plain', t('Stopped')), line));
}

/** @param {Overview} overview */
export function header(overview) {
  const status = overview.status;
  const role = { READ: t('read-only'), OPERATE: t('operator'), CHANGE: t('administrator') }[overview.permission];
  const { tone, word } = health(status);
  const other = language() === 'ja' ? { code: 'en', name: 'English' } : { code: 'ja', name: '日本語' };
  const switchLanguage = () => chooseLanguage(other.code).then(() => update({}), (error) => notify('failed', messageOf(error)));
  const logOut = { label: t('Log out'), name: t('Log out'), run: leave };
  const actions = [{ label: other.name, name: other.name, lang: other.code, run: switchLanguage }, ...(overview.demo ? [] : [logOut])];
  return h(
    'header',
    null,
    h('h1', null, h('img', { src: 'icon.svg', alt: '' }), status.cluster || t('No cluster')),
    h('span', { id: 'health', role: 'status' }, badge(tone, word)),
    h('span', { id: 'quorum' }, t('Quorum {} of {}', status.quorum.reached, status.quorum.voters)),
    h('span', { id: 'serving' }, serving(status)),
    h('span', { id: 'age', class: 'dim' }, t('Seen from {}, {}', status.node, ago(performance.now() - state.receivedAt))),
    h(
      'div',
      { class: 'bar' },
      h('nav', null, tab('overview', t('Overview')), tab('logs', t('Logs'))),
      menu('user', overview.user, actions, h('span', { id: 'user' }, overview.user, ' ', badge('plain', role))),
    ),
  );
}

/**
 * @param {PageState['view']} view
 * @param {string} label
 */
function tab(view, label) {
  return h('button', { type: 'button', 'data-view': view, 'aria-current': state.view === view, onClick: () => update({ view }) }, label);
}

/** @param {Status} status */
function serving(status) {
  if (isOutdated()) {
    return t('This data may be out of date');
  }
  const all = status.hierarchies;
  if (all.length > MOST_NAMED) {
    return t('{} of {} services are running', all.filter((each) => each.serving && !isSilent(status, each.owner)).length, all.length);
  }
  return all.map((each) => server(status, each)).join(' · ');
}

/**
 * @param {Status} status
 * @param {HierarchyRow} service
 */
function server(status, { name, owner, serving: isServed, partsDown }) {
  if (!isServed && partsDown.length === 0) {
    return t('{} is not in service', name);
  }
  if (isSilent(status, owner)) {
    return t('{} was served by {}', name, owner);
  }
  return isServed ? t('{} is served by {}', name, owner) : t('{} runs in part on {}', name, owner);
}

/**
 * The problems in the node's order, which has each effect under its cause.
 * @param {Overview} overview
 */
export function problems(overview) {
  const differences = overview.foldedNotes.filter((note) => FILE_NOTES.includes(note.number));
  return h(
    'section',
    { id: 'problems', tabIndex: 0, 'aria-label': t('Problems') },
    state.failure && h('p', { class: 'problem bad', role: 'alert' }, badge('bad', t('Error')), h('span', null, state.failure)),
    [...overview.foldedProblems, ...overview.protectionNotes, ...differences].map((problem, index, all) => {
      const tone = toneOf((all.slice(0, index + 1).findLast((each) => !each.cause) ?? problem).severity); // an effect has that of its cause
      if (problem.cause) {
        return h('p', { class: `problem effect ${tone}` }, badge('plain', t('Effect')), h('span', null, number(problem.number), problem.text));
      }
      const word = { ERROR: t('Error'), WARNING: t('Warning'), INFO: t('Note') }[problem.severity];
      return h('p', { class: `problem ${tone}` }, badge(tone, word), h('span', null, number(problem.number), problem.text), advice(problem.next, problem.commands));
    }),
    stops(overview.status),
  );
}
