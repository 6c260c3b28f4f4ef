// The panel of a structure: its contents, and what can be stored, fetched, made, struck and mended there.
import { belongings } from './inventory.js';
import { send } from './link.js';
import { ask, button, fillPanel, heading, openPanel, row, showPanel } from './panels.js';

const SIZE_MAX = 255;

/** @type {{ body: string, contents: Record<number, number>, accessProblem: string | null } | undefined} */
let opened;

// Storing nothing only looks inside.
export const lookInside = target => send('action', { kind: 'Store', size: 0, target });

export function takeResult({ label, action, outcome, body, contents, accessProblem }) {
  if (outcome !== 'Done' || action) return;
  if (label === 'Open') opened = { body, contents, accessProblem };
  else if (body === opened?.body) opened.contents = contents;
  if (label === 'Open' && openPanel() !== 'structure') showPanel('structure');
}

export function showStructure({ bodies }, content) {
  if (openPanel() !== 'structure') return;
  const body = bodies.find(({ id }) => id === opened.body);
  const kind = content.structures[body?.item];
  if (!kind) return showPanel();

  const { contents, accessProblem } = opened;
  const name = body.owner ? `${kind.name} of ${body.owner}` : kind.name;
  const act = (action, number, size) => () => send('action', { kind: action, number, size, target: body.id });
  const giveAway = store => () => ask(`Store it in the ${name}?`, `You cannot fetch it back: ${accessProblem}.`, { Store: store });
  const store = (item, size) => (accessProblem ? giveAway(act('Store', item, size)) : act('Store', item, size));
  const fetch = (item, size) => act('Fetch', item, size);
  const moves = (verb, move, item, units, problem) => row(content.items[item], `${units}`,
    button(`${verb} ${Math.min(units, content.unitsPerSize[item])}`, move(item, 1), problem, verb),
    button(`${verb} all`, move(item, SIZE_MAX), problem));
  fillPanel('structure', [opened, name, belongings], () => [
    heading(`Inside the ${name}`),
    accessProblem !== null && row('You can only put things in:', accessProblem),
    ...Object.entries(contents).map(([item, units]) => moves('Fetch', fetch, +item, units, accessProblem)),
    Object.keys(contents).length === 0 && row('', 'nothing'),
    heading('Carried'),
    ...belongings.items.map(({ number, units }) => moves('Store', store, number, units)),
    kind.recipes.length > 0 && heading('Recipes'),
    ...belongings.recipes.filter(({ number }) => kind.recipes.includes(number)).map(({ name, number, note, unlearned }) =>
      row(name, unlearned ? `${note}; ${unlearned}` : note, button('Set recipe', act('Instruct', number), accessProblem ?? unlearned))),
    heading('Structure'),
    row('', '', button('Refresh', () => lookInside(body.id)), button('Strike', act('Strike')), button('Mend', act('Mend'), accessProblem),
      button('Close', () => showPanel())),
  ]);
}
