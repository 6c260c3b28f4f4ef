// What any game shows without code of its own: the components of the player and of its target, and a panel with the actions.
import { $, element } from './hud.js';
import { send } from './link.js';
import { button, fillPanel, heading, openPanel, row } from './panels.js';

const entered = new Map();
let game = { name: '', actions: [] };
let target, listed;

export function takeGame(message) {
  game = message;
  document.title = game.name;
}

// The values are text, as in the components of a frame.
export const perform = (name, at, fields, label) => send('game', { name, target: at?.id, isPlayer: at?.isPlayer ?? false, fields, label });

export function showRules(world, nameOfTarget) {
  target = world.target;
  const fields = Object.entries(world.fields).map(([name, value]) => [name, +value.toPrecision(3)]);
  const lists = [
    [fields.length > 0 && 'Planet', { Here: Object.fromEntries(fields) }],
    ['You', world.components],
    [target && `${nameOfTarget} (${target.text})`, target?.components],
  ].filter(([title]) => title);
  const state = JSON.stringify(lists);
  if (state !== listed && !$('components').hidden) {
    listed = state;
    const rowsOf = ([title, components]) => [heading(title), ...Object.entries(components ?? {}).map(line)];
    $('components').replaceChildren(...lists.flatMap(rowsOf));
  }

  if (openPanel() !== 'actions') return;
  const title = `Actions, ${target ? `aimed at ${nameOfTarget}` : 'without a target'}`;
  fillPanel('actions', [game, title, [...entered]], () => [
    heading(title),
    ...game.actions.flatMap(({ name, fields }) => [
      row(name, '', button('Perform', () => perform(name, target, Object.fromEntries(fields.map(one => [one.name, valueOf(name, one)]))))),
      ...fields.map(field => row('', field.name, control(name, field))),
    ]),
    game.actions.length === 0 && row('', `${game.name} has no actions.`),
  ]);
}

const line = ([name, fields]) => row(name, Object.entries(fields).map(([field, value]) => `${field} = ${value}`).join(', '));
const choicesOf = ({ type, members }) => (type === 'Boolean' ? ['false', 'true'] : members);
const valueOf = (action, field) => entered.get(`${action} ${field.name}`) ?? choicesOf(field)[0] ?? '';

// A choice is a button, which the headset's menu can press too.
function control(action, field) {
  const choices = choicesOf(field);
  const keep = value => entered.set(`${action} ${field.name}`, value);
  const ariaLabel = `${action} ${field.name}`;
  if (choices.length > 0) {
    const next = () => keep(choices[(choices.indexOf(valueOf(action, field)) + 1) % choices.length]);
    return Object.assign(button(valueOf(action, field), next, false, ariaLabel), { ariaLabel });
  }

  return element('input', {
    ariaLabel,
    value: valueOf(action, field),
    placeholder: field.type,
    maxLength: 100,
    oninput: event => keep(event.target.value),
  });
}
