// The entry point and the layout. One state, rendered as a whole on every change.

import { renewPlan } from './actions.js';
import { logIn } from './api.js';
import { demo } from './demo.js';
import { dialog } from './dialog.js';
import { doctor } from './doctor.js';
import { keepingFocus } from './focus.js';
import { grid } from './grid.js';
import { events, operations } from './history.js';
import { logs } from './logs.js';
import { closeMenuOutside, placeMenu } from './menu.js';
import { nodes } from './nodes.js';
import { button, card } from './parts.js';
import { h, render } from './preact.js';
import { dismissNotice, isOutdated, messageOf, notify, onChange, poll, state } from './state.js';
import { header, problems, title } from './summary.js';
import { loadLanguage, preferredLanguage, t } from './text.js';
import { vip } from './vips.js';

const AGE_MILLIS = 1000;

function page() {
  const overview = state.overview;
  if (!overview || state.isLoggedOut) {
    return h('main', { class: 'alone' }, h('h1', null, 'Generic ARK'), card('waiting', whyEmpty(), h('p', null, state.failure)));
  }
  const isCurrent = !isOutdated();
  const permission = isCurrent ? overview.permission : 'READ';
  return [
    header(overview),
    h(
      'main',
      { class: isCurrent ? '' : 'outdated' },
      overview.demo && demo(overview.demo, overview.status),
      problems(overview),
      state.view === 'logs' ? logs(overview.status) : cards(overview, permission),
    ),
    h('div', { class: 'notices', role: 'status' }, state.notices.map(notice)),
    dialog(overview.status),
  ];
}

function whyEmpty() {
  if (state.isLoggedOut) {
    return state.hasLeft ? t('You have logged out') : t('Not logged in');
  }
  return state.failure ? t('No data') : t('Loading');
}

/**
 * @param {Overview} overview
 * @param {Permission} permission
 */
function cards(overview, permission) {
  return [
    grid(overview, permission),
    nodes(overview, permission),
    overview.vips.map((each) => vip(each, overview.status)),
    state.history && operations(state.history),
    events(overview),
    doctor(overview),
  ];
}

/** @param {Notice} shown */
function notice(shown) {
  return h('div', { class: `notice ${shown.kind}` }, h('p', null, shown.text), shown.kind !== 'running' && button(t('Close'), () => dismissNotice(shown)));
}

function show() {
  document.title = state.overview && !state.isLoggedOut ? title(state.overview.status) : 'Generic ARK';
  keepingFocus(() => render(page(), /** @type {HTMLElement} */ (document.getElementById('page'))));
  placeMenu();
}

async function useLink() {
  try {
    await logIn();
  } catch (error) {
    notify('failed', messageOf(error));
  }
}

onChange(show);
await loadLanguage(preferredLanguage()).catch((error) => notify('failed', messageOf(error)));
await useLink();
addEventListener('hashchange', useLink);
addEventListener('pointerdown', closeMenuOutside);
addEventListener('scroll', placeMenu, { capture: true });
addEventListener('resize', placeMenu);
setInterval(show, AGE_MILLIS); // the age of the data grows while a request hangs
await poll(renewPlan);
