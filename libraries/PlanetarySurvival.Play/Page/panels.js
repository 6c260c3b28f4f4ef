// The panels in the middle of the screen. At most one is open. All their controls are buttons, so that the headset's menu can operate them too.
import { $, element } from './hud.js';

const PANELS = ['structure', 'players', 'crafting', 'actions'];
const drawn = {};

export const openPanel = () => PANELS.find(id => !$(id).hidden);

// Closes all panels if the id is undefined.
export function showPanel(id) {
  for (const one of document.querySelectorAll('button, .dialog input')) /** @type {HTMLElement} */ (one).blur();
  for (const one of PANELS) $(one).hidden = one !== id;
  if (id) document.exitPointerLock();
}

export const togglePanel = id => showPanel(openPanel() === id ? undefined : id);

// Rebuilds a panel only when its state has changed, and keeps the keyboard focus.
export function fillPanel(id, state, build) {
  const key = JSON.stringify(state);
  if (drawn[id] === key) return;
  drawn[id] = key;
  const focus = [...$(id).querySelectorAll('button')].findIndex(one => one.matches(':focus-visible'));
  $(id).replaceChildren(...build().filter(Boolean));
  $(id).querySelectorAll('button')[focus]?.focus();
}

export const heading = text => element('h2', {}, text);
export const button = (label, onclick, isPossible = true) => element('button', { disabled: !isPossible, onclick }, label);
export const row = (name, note, ...buttons) => element('p', {}, element('span', {}, `${name} `, element('span', { className: 'dim' }, note)), ...buttons);
