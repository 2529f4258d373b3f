// What only the page of the failure matrix has: its map, its matrix, and the script that fails things. States carry words beside
// their colour.
import { MAP_STYLE } from './simulation-map.ts';

export const STYLE = `
.down{background:var(--bad-line);color:var(--bad)}.part{background:var(--bad-bg);color:var(--bad)}.long{background:var(--mind-line);color:var(--mind)}.short{background:var(--mind-bg);color:var(--mind)}.blink{background:var(--good-bg);color:var(--good)}
.matrix{font-size:.88rem}.matrix td{padding:.25rem .4rem;border:2px solid var(--card);border-radius:7px;min-width:4.1rem}.matrix :is(td,th) abbr{text-decoration:none}.matrix .quiet{color:var(--soft);font-size:.8rem}
.matrix summary{color:inherit;list-style:none;font-size:inherit;text-decoration:underline dotted;text-underline-offset:3px}.matrix th:first-child{position:sticky;left:0;background:var(--card);white-space:nowrap}.matrix small{color:inherit}
.why{min-width:17rem;max-width:26rem;padding:.4rem 0}.why ol{list-style:decimal;padding-left:1.2rem;margin:.25rem 0}.why small{display:block}.improve{font-weight:600}
.controls{display:flex;gap:.75rem;flex-wrap:wrap;margin:.8rem 0}.controls :is(label,select){max-width:100%}#failed{font-weight:650}#why{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,20rem),1fr));gap:0 1.5rem}
.tiles{margin:.7rem 0;display:grid;grid-template-columns:repeat(auto-fill,minmax(min(11rem,46%),1fr));gap:.5rem}.tile{border:1px solid var(--line);border-radius:10px;padding:.5rem .7rem}.tile :is(b,small,span){display:block}.tile small{color:inherit}.tile .state{font-weight:650;margin-top:.2rem}.tile.unaffected .state{font-weight:400;color:var(--soft)}
.map{width:100%;min-width:46rem;height:auto;display:block;margin-top:.8rem}.map .el[data-element]{cursor:pointer}.map .el:focus-visible{outline:none}.map .el:focus-visible>rect{stroke:var(--accent);stroke-width:3}.map .el.failed>rect{fill:var(--bad-line);stroke:var(--bad);stroke-width:2}.map .el.hit>rect{stroke:var(--bad);stroke-width:2;stroke-dasharray:4 3}.map .el.failed>text{fill:var(--bad)}
${MAP_STYLE}
@media screen and (max-width:46rem){.matrix td{border:0;padding:.3rem .5rem;border-radius:7px}.matrix .unaffected{display:none}.matrix th:first-child{position:static;white-space:normal}.matrix [data-label]{padding-left:11rem}.matrix [data-label]::before{color:inherit;left:.5rem;top:.35rem;width:10.2rem}}
@media print{.controls,#failed{display:none}td,.tile,.map rect{print-color-adjust:exact;-webkit-print-color-adjust:exact}.map{min-width:0}}
`;

/** Plain script of the page: no library, nothing fetched. A pair that has no row has the effect of its worse half. */
export const SCRIPT = `
'use strict';
const data = JSON.parse(document.getElementById('data').textContent);
const known = new Map();
for (const scenario of data.scenarios) for (const name of scenario.members) known.set(name, scenario.states.map((index) => (index < 0 ? 0 : data.states[index])));
const order = { blink: 1, short: 2, long: 3, part: 4, down: 5 };
const pick = document.getElementById('pick');
const names = [...known.keys()].filter((name) => !name.includes(' + '));
for (const kind of new Set(names.map((name) => name.split('/')[0]))) {
  const group = document.createElement('optgroup');
  group.label = kind;
  for (const name of names) if (name.startsWith(kind + '/')) group.append(new Option(name, name));
  pick.append(group);
}
let failed = [];
function statesOf(names) {
  if (names.length === 0) return data.capabilities.map(() => 0);
  const exact = known.get(names.join(' + ')) ?? known.get([...names].reverse().join(' + '));
  if (exact) return exact;
  return data.capabilities.map((_, index) => names.map((name) => (known.get(name) ?? [])[index] ?? 0).reduce((a, b) => ((order[b.heat] ?? 0) > (order[a.heat] ?? 0) ? b : a), 0));
}
function show() {
  const states = statesOf(failed);
  const guessed = failed.length === 2 && states.some(Boolean) && !known.has(failed.join(' + ')) && !known.has([...failed].reverse().join(' + '));
  document.getElementById('failed').textContent = failed.length === 0 ? 'Nothing has failed.' : 'Failed: ' + failed.join(' and ') + (guessed ? ' (at least this: what each of them costs alone)' : '');
  const why = document.getElementById('why');
  why.replaceChildren();
  data.capabilities.forEach((capability, index) => {
    const tile = document.querySelector('[data-capability="' + capability + '"]');
    const state = states[index];
    tile.className = 'tile ' + (state ? state.heat : 'unaffected');
    tile.querySelector('.state').textContent = state ? state.text : 'unaffected';
    if (!state) return;
    const part = document.createElement('details');
    part.innerHTML = '<summary></summary>' + state.why;
    part.querySelector('summary').textContent = 'Why ' + capability + '?';
    why.append(part);
  });
  for (const part of document.querySelectorAll('[data-element]')) {
    const down = failed.includes(part.dataset.element);
    part.classList.toggle('failed', down);
    part.setAttribute('aria-pressed', String(down));
    part.classList.toggle('hit', !down && failed.some((name) => (part.dataset.domains ?? '').split(' ').includes(name) || part.dataset.element === 'host/' + name.split('/')[1]));
  }
  pick.value = known.has(failed[0]) ? failed[0] : '';
}
function toggle(name) {
  failed = failed.includes(name) ? failed.filter((each) => each !== name) : [...failed, name].slice(-2);
  show();
}
for (const part of document.querySelectorAll('[data-element]')) {
  part.setAttribute('tabindex', '0');
  part.setAttribute('role', 'button');
  part.setAttribute('aria-label', 'fail ' + part.dataset.element);
  part.addEventListener('click', () => toggle(part.dataset.element));
  part.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle(part.dataset.element);
  });
}
for (const button of document.querySelectorAll('[data-fail]')) {
  button.addEventListener('click', () => { failed = [button.dataset.fail]; show(); document.getElementById('map-title').scrollIntoView(); });
}
pick.addEventListener('change', () => { failed = pick.value === '' ? [] : [pick.value]; show(); });
document.getElementById('clear').addEventListener('click', () => { failed = []; show(); });
const start = decodeURIComponent(location.hash.slice(1));
const mapped = [...document.querySelectorAll('[data-element]')].map((part) => part.dataset.element);
if (start !== '') failed = start.split('+').map((name) => name.trim()).filter((name) => known.has(name) || mapped.includes(name)).slice(0, 2);
show();
`;
