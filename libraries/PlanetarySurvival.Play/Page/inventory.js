// The belt of carried items and of what can be built from them, and the crafting panel.
import { colourOfItem } from './figures.js';
import { $, element, listItems } from './hud.js';
import { send } from './link.js';
import { button, heading, row } from './panels.js';

let [slots, chosen, shown] = [[], undefined, ''];

export const selected = () => slots.find(slot => slot.number === chosen) ?? slots[0];
export const select = index => (chosen = slots[index]?.number ?? chosen);
export const step = by => select((slots.indexOf(selected()) + by + slots.length) % slots.length);

export function showInventory({ inventory, experience, learned }, content) {
  const state = JSON.stringify([inventory, experience, learned, chosen, content.recipes.length, Object.keys(content.items).length,
    content.pieces.length]);
  if (state === shown) return;
  shown = state;

  const affords = ({ takes }) => Object.entries(takes).every(([item, units]) => inventory[item] >= units);
  slots = [
    ...Object.entries(inventory)
      .map(([item, units]) => ({ number: +item, name: content.items[item], note: units, use: item < 16 && 'Fill', isItem: true })),
    ...Object.entries(content.structures).filter(([, kind]) => affords(kind)).map(([item, { name }]) => ({ number: +item, name, note: 'build', use: 'Build' })),
    // The chosen piece stays when its cost runs out, so that the next click does not use something else.
    ...content.pieces.filter(kind => affords(kind) || chosen === -kind.number)
      .map(({ number, name, takes }) => ({ number: -number, piece: number, name, note: listItems(takes, content), use: 'PlacePiece' })),
  ];
  $('slots').replaceChildren(...slots.map((slot, index) => {
    const item = element('li', { className: slot === selected() ? 'selected' : '' }, element('b', {}, `${index + 1}  ${slot.name}`), `\n${slot.note}`);
    item.style.borderColor = colourOfItem(slot.number);
    return item;
  }));

  const action = (kind, number, isPossible) => button(kind, () => send('action', { kind, number }), isPossible);
  $('crafting').replaceChildren(
    heading(`Technologies (${experience} experience)`),
    ...content.technologies.filter(({ number, isTaught }) => !isTaught && !learned.includes(number))
      .map(({ name, number, experience: cost }) => row(name, `${cost} experience`, action('Learn', number, experience >= cost))),
    heading('Recipes'),
    ...content.recipes.filter(({ needs }) => needs === null || learned.includes(needs))
      .map(recipe => row(recipe.name, listItems(recipe.takes, content), action('Craft', recipe.number, affords(recipe)))),
    heading('Structures and pieces, which appear in the belt once you carry their cost'),
    ...[...Object.values(content.structures), ...content.pieces].map(({ name, takes }) => row(name, listItems(takes, content))));
}
