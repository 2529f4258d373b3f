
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
