// The paths of packets to a VIP, one row for each group of clients. What is broken comes first.

import { card, command } from './parts.js';
import { h } from './preact.js';
import { isSilent } from './services.js';
import { isOutdated } from './state.js';
import { ago, t } from './text.js';

/** Of the paths that work, one for each of this many regions. */
const SHOWN = 4;

/**
 * @param {VipDiagram} diagram
 * @param {Status} status
 */
export function vip(diagram, status) {
  const addresses = [...new Set(diagram.paths.map((each) => each.vip))].join(', ');
  return card(`vip-${diagram.tag}`, t('How clients reach {}', addresses || diagram.tag), doubt(diagram, status) || paths(diagram));
}

/**
 * Routes stay as they are when the node at their end dies, so they alone do not show that packets arrive.
 *
 * @param {VipDiagram} diagram
 * @param {Status} status
 */
function doubt({ tag }, status) {
  const owner = status.resources.find((each) => each.tag === tag)?.on ?? '';
  if (isSilent(status, owner)) {
    return h('p', null, t('{} is silent', owner));
  }
  return isOutdated() && h('p', null, t('It is not known where {} is in service.', tag));
}

/** @param {VipDiagram} diagram */
function paths(diagram) {
  const broken = diagram.paths.filter((each) => each.result !== 'ARRIVES');
  const working = diagram.paths.filter((each) => each.result === 'ARRIVES');
  const shown = working.filter((each) => each === working.find((first) => first.place === each.place)).slice(0, SHOWN);
  const more = working.filter((each) => !shown.includes(each));
  return [
    diagram.problem && h('p', null, diagram.problem),
    [...broken, ...shown].map(path),
    more.length > 0 && h('details', null, h('summary', null, t('More paths that work: {}', more.length)), more.map(path)),
    diagram.paths.length > 0 && h('p', { class: 'dim' }, t('Route tables as read {}', ago(diagram.ageMillis))),
  ];
}

/** @param {VipPath} way */
function path(way) {
  const wrong = way.hops.findIndex((hop) => hop.isWrong);
  const arrives = way.result === 'ARRIVES';
  const sources = way.sources.join(', ');
  const hops = way.hops.map((hop, index) => {
    const name = hop.table.startsWith('tgw-') ? t('Transit gateway') : t('Route table');
    const isPast = wrong >= 0 && index > wrong;
    return hop.isWrong ? box(t('wrong: {}', name), hop.place, hop.table, 'wrong') : box(name, hop.place, hop.table, isPast ? 'unreached' : '');
  });
  const result = { ARRIVES: t('packets arrive'), UNKNOWN: t('unknown'), LOST: t('not reached') }[way.result];
  const boxes =
    way.direction === 'BACK'
      ? [box(way.end, t('replies'), '', ''), ...hops, box(t('Clients'), way.place, sources, 'unreached')]
      : [box(t('Clients'), way.place, sources, 'start'), ...hops, box(way.end, result, '', arrives ? 'end' : 'unreached')];
  return h('div', { class: 'path' }, h('ol', null, boxes), !arrives && h('p', null, h('b', null, way.reason), way.next.map(command)));
}

/**
 * @param {string} name
 * @param {string} place
 * @param {string} id
 * @param {string} kind
 */
function box(name, place, id, kind) {
  return h('li', { class: kind }, h('b', null, name), place && h('span', null, place), id && h('small', { title: id }, id));
}
