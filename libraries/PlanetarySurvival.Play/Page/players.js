// The panel for trading, friends, blocking, reporting, the microphone, and the return to the spawn.
import { showAccount } from './account.js';
import { addLine, write } from './hud.js';
import { belongings } from './inventory.js';
import { send } from './link.js';
import { isMicrophoneOn, toggleMicrophone } from './microphone.js';
import { name as ownName } from './names.js';
import { ask, button, fillPanel, heading, openPanel, row, togglePanel } from './panels.js';
import { limitTerms, terms, tradeButtons, tradeRows } from './trade.js';

/** @typedef {{ id?: string, name: string }} Player Of a friend or blocked player who is far away, only the name is known. */

const SPEAKERS_MAX = 20;
const REASONS = ['Insults', 'Spam', 'Cheating', 'Griefing', 'Offensive name'];

/** @type {Map<string, Player>} By name. While the panel is open, it only grows at its end, so no row moves under the pointer. */
const listed = new Map();

/** @type {Set<string>} The ids of the players whose report is open or stored. */
const reported = new Set();

/** @type {Player[]} */
let speakers = [];

/** @type {{ blocked: string[], friends: string[] }} */
let lists = { blocked: [], friends: [] };
let returning = { isAccepted: false, until: 0 };

export const takeLists = message => (lists = message);
export const takeSpeaker = ({ player, name }) =>
  (speakers = [{ id: player, name }, ...speakers.filter(other => other.name !== name)].slice(0, SPEAKERS_MAX));
export const takeReturning = ({ isAccepted, seconds }) => (returning = { isAccepted, until: performance.now() + 1000 * seconds });
export const endReturning = () => (returning = { isAccepted: false, until: 0 });

/** @param {{ player: string, isStored: boolean, text: string }} result */
export function takeReported({ player, isStored, text }) {
  if (!isStored) reported.delete(player);
  addLine(text);
}

export function togglePlayers() {
  listed.clear();
  togglePanel('players');
  if (openPanel()) send('lists');
}

export function showPlayers({ others, feet, offers }, content) {
  const seconds = Math.max(0, Math.ceil((returning.until - performance.now()) / 1000));
  const wait = seconds > 0 && `${returning.isAccepted ? 'Returning to the spawn' : 'You can return again'} in ${seconds} s`;
  write('countdown', (returning.isAccepted && wait) || '');
  if (openPanel() !== 'players') return;

  limitTerms(content);
  const metres = ({ body }) => Math.hypot(...feet.map((coordinate, axis) => coordinate - body[axis]));
  const inSight = others.filter(({ name }) => name).sort((a, b) => metres(a) - metres(b));
  for (const { id, name } of [...inSight, ...speakers, ...[...lists.friends, ...lists.blocked].map(name => ({ name }))])
    if (name !== ownName && !listed.get(name)?.id) listed.set(name, { id, name });

  const near = inSight.filter(other => metres(other) <= content.tradeMetres).map(({ name }) => name).sort();
  const state = [terms, belongings.items, offers, [...listed.values()], near, lists, [...reported], wait, isMicrophoneOn()];
  fillPanel('players', state, () => [
    row(wait || `You are ${ownName}`, '',
      button(`Turn microphone ${isMicrophoneOn() ? 'off' : 'on'}`, toggleMicrophone, false, 'microphone'),
      button('Return to spawn', confirmReturn, wait), button('Other name', () => showAccount())),
    heading(`Trade, within ${content.tradeMetres} m`),
    ...tradeRows(offers, content),
    heading('Players'),
    listed.size === 0 && row('', 'Nobody is in sight. A second tab is a second player.'),
    ...[...listed.values()].map(other => {
      const problem = !near.includes(other.name) && `${other.name} is too far away; go within ${content.tradeMetres} m`;
      return row(other.name, '', ...tradeButtons(other, problem, content), friendButton(other), blockButton(other), reportButton(other));
    }),
  ]);
}

const confirmReturn = () =>
  ask('Return to the spawn?', 'You keep what you carry, but have to walk back.', { Return: () => send('return') });

/** @param {Player} player */
function friendButton({ name }) {
  const change = isFriend => () => send('befriend', { name, isFriend });
  const confirm = () =>
    ask(`Add ${name} as a friend?`, 'A friend can empty your storages, use your machines and build on your base.', { Add: change(true) });
  return lists.friends.includes(name) ? button('Unfriend', change(false), false, 'Friend') : button('Friend', confirm);
}

/** @param {Player} player */
function blockButton({ name }) {
  const isBlocked = lists.blocked.includes(name);
  return button(isBlocked ? 'Unblock' : 'Block', () => send('block', { name, isBlocked: !isBlocked }), false, 'Block');
}

/** @param {Player} player */
function reportButton({ id, name }) {
  const report = reason => () =>
    (send('report', { player: id, reason }) ? reported.add(id) : addLine('The report was not sent, because you are not connected.'));
  const confirm = () => ask(`Why do you report ${name}?`, 'The operators get the reason and the chat that you have received.',
    Object.fromEntries(REASONS.map(reason => [reason, report(reason)])));
  return button('Report', confirm, id ? reported.has(id) && `you have reported ${name}` : `${name} must be in sight or have spoken`);
}
