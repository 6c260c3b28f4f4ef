// The belt of carried items and of what can be built from them.
import { colourOfItem } from './figures.js';
import { $, element } from './hud.js';

/**
 * @typedef {{ number: number, name: string, note: string, problem: string | null }} Choice
 * @typedef {{ number: number, name: string, units: number, isMaterial: boolean, tradeSizeMax: number }} Carried
 * @typedef {object} Belongings The message of Belongings.cs.
 * @property {number} experience What has not been spent.
 * @property {Carried[]} items
 * @property {(Choice & { unlearned: string | null })[]} recipes
 * @property {Choice[]} technologies
 * @property {Choice[]} structures
 * @property {Choice[]} pieces
 */

/** @type {Belongings} */
export let belongings;
let [slots, chosen] = [[], undefined];

export const selected = () => slots.find(slot => slot.number === chosen) ?? slots[0];
export const step = by => select((slots.indexOf(selected()) + by + slots.length) % slots.length);

export function select(index) {
  chosen = slots[index]?.number ?? chosen;
  if (belongings) showBelt();
}

/** @param {Belongings} message */
export function takeBelongings(message) {
  belongings = message;
  showBelt();
}

function showBelt() {
  const { items, structures, pieces } = belongings;
  slots = [
    ...items.map(({ number, name, units, isMaterial }) => ({ number, name, note: units, use: isMaterial && 'Fill', isItem: true })),
    ...structures.filter(kind => !kind.problem).map(({ number, name }) => ({ number, name, note: 'build', use: 'Build' })),
    // The chosen piece stays when its cost runs out, so that the next click does not use something else.
    ...pieces.filter(kind => !kind.problem || chosen === -kind.number)
      .map(({ number, name, note }) => ({ number: -number, piece: number, name, note, use: 'PlacePiece' })),
  ];
  $('slots').replaceChildren(...slots.map((slot, index) => {
    const title = element('b', {}, `${index + 1}  ${slot.name}`);
    const item = element('li', { className: slot === selected() ? 'selected' : '' }, title, `\n${slot.note}`);
    item.style.borderColor = colourOfItem(slot.number);
    return item;
  }));
}
