// The crafting panel. The program asks the server's rules what is possible, and says why not.
import { belongings } from './inventory.js';
import { send } from './link.js';
import { button, fillPanel, heading, openPanel, row } from './panels.js';

/** @type {(kind: string, choice: import('./inventory.js').Choice) => HTMLElement} */
const action = (kind, { number, problem }) => button(kind, () => send('action', { kind, number }), problem);

export function showCrafting() {
  if (openPanel() !== 'crafting') return;
  const { experience, recipes, technologies, structures, pieces } = belongings;
  fillPanel('crafting', belongings, () => [
    heading('Recipes'),
    ...recipes.toSorted((a, b) => Number(a.unlearned !== null) - Number(b.unlearned !== null)).map(recipe =>
      row(recipe.name, recipe.unlearned ? `${recipe.note}; ${recipe.problem}` : recipe.problem ?? recipe.note, action('Craft', recipe))),
    heading(`Technologies (${experience} experience to spend)`),
    ...technologies.map(one => row(one.name, `${one.problem ?? 'can be learned'}\n${one.note}`, action('Learn', one))),
    heading('Pieces and structures, which appear in the belt once you carry their cost'),
    ...[...pieces, ...structures].map(({ name, note, problem }) => row(name, problem ?? note)),
  ]);
}
