// The panel of a structure: its contents, and what can be stored, fetched, made, struck and mended there.
import { listItems, unitsPerSize } from './hud.js';
import { send } from './link.js';
import { button, fillPanel, heading, openPanel, row, showPanel } from './panels.js';

const SIZE_MAX = 255;
let opened;

// Storing nothing only looks inside.
export const lookInside = target => send('action', { kind: 'Store', size: 0, target });

export function takeResult({ kind, outcome, body, contents }) {
  if (outcome !== 'Done' || (kind !== 'Open' && body !== opened?.body)) return;
  opened = { body, contents };
  if (kind === 'Open') showPanel('structure');
}

export function showStructure({ inventory, learned, bodies }, content) {
  if (openPanel() !== 'structure') return;
  const kind = content.structures[bodies.find(({ id }) => id === opened.body)?.item];
  if (!kind) return showPanel();

  const act = (action, number, size) => () => send('action', { kind: action, number: +number, size, target: opened.body });
  const moves = (action, items) => Object.entries(items).map(([item, units]) => row(
    content.items[item], `${units}`, button(`${action} ${unitsPerSize(item)}`, act(action, item, 1)), button(`${action} all`, act(action, item, SIZE_MAX))));
  fillPanel('structure', [opened, inventory, learned], () => [
    heading(`Inside the ${kind.name}`),
    ...moves('Fetch', opened.contents),
    Object.keys(opened.contents).length === 0 && row('', 'nothing'),
    heading('Carried'),
    ...moves('Store', inventory),
    kind.recipes.length > 0 && heading('Recipes'),
    ...content.recipes.filter(({ number }) => kind.recipes.includes(number)).map(({ name, number, takes, needs }) =>
      row(name, listItems(takes, content), button('Set recipe', act('Instruct', number), needs === null || learned.includes(needs)))),
    heading('Structure'),
    row('', '', button('Refresh', () => lookInside(opened.body)), button('Strike', act('Strike', 0)), button('Mend', act('Mend', 0)),
      button('Close', () => showPanel())),
  ]);
}
