// The entry point and the layout. One state, rendered as a whole on every change.

import { logIn } from './api.js';
import { demo } from './demo.js';
import { dialog } from './dialog.js';
import { doctor } from './doctor.js';
import { hierarchies } from './hierarchies.js';
import { events, operations } from './history.js';
import { nodes } from './nodes.js';
import { button, card } from './parts.js';
import { h, render } from './preact.js';
import { messageOf, onChange, poll, state, update } from './state.js';
import { header, problems, title } from './summary.js';
import { loadLanguage, preferredLanguage, t } from './text.js';
import { vip } from './vips.js';

const AGE_MILLIS = 1000;

function page() {
  const overview = state.overview;
  if (!overview || state.isLoggedOut) {
    return h('main', { class: 'alone' }, h('h1', null, 'Generic ARK'), card('waiting', state.failure ? t('No data') : t('Loading'), h('p', null, state.failure)));
  }
  const isCurrent = !state.failure && overview.status.health !== 'NO_QUORUM';
  const mayChange = overview.mayChange && isCurrent;
  return [
    header(overview.status),
    h(
      'main',
      { class: isCurrent ? '' : 'outdated' },
      overview.demo && demo(overview.demo, overview.status),
      problems(overview.status),
      h('div', { class: 'side' }, nodes(overview, mayChange), events(overview)),
      h(
        'div',
        { class: 'wide' },
        hierarchies(overview, mayChange),
        overview.vips.map((each) => vip(each)),
        state.history && operations(state.history),
        doctor(overview),
      ),
    ),
    h('div', { role: 'status' }, state.notice && h('div', { class: 'notice' }, h('p', null, state.notice), button(t('Close'), () => update({ notice: '' })))),
    dialog(state.question),
  ];
}

function show() {
  document.title = state.overview ? title(state.overview.status) : 'Generic ARK';
  render(page(), /** @type {HTMLElement} */ (document.getElementById('page')));
}

async function useLink() {
  try {
    await logIn();
  } catch (error) {
    update({ notice: messageOf(error) });
  }
}

onChange(show);
await loadLanguage(preferredLanguage());
await useLink();
addEventListener('hashchange', useLink);
setInterval(show, AGE_MILLIS); // the age of the data grows while a request hangs
await poll();
