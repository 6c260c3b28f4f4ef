// The panel for trading, the microphone, blocking, reporting, and the return to the spawn.
import { addLine, unitsPerSize, write } from './hud.js';
import { send } from './link.js';
import { isMicrophoneOn, toggleMicrophone } from './microphone.js';
import { button, fillPanel, heading, openPanel, row } from './panels.js';

const OFFER_MILLISECONDS = 10_000;
const SIZES = [1, 2, 5, 10, 20, 50];
const NEAREST_MAX = 5;
const SPEAKERS_MAX = 5;

const [given, asked] = [{ item: 0, size: 1 }, { item: 0, size: 1 }];
let [offers, blocked, speakers] = [[], [], []];
let returning = { until: 0 };

const describe = ({ item, size }, content) => (size ? `${size * unitsPerSize(item)} ${content.items[item]}` : 'nothing');
const after = (list, value) => list[(list.indexOf(value) + 1) % list.length];
const trade = (target, mine, theirs = { item: 0, size: 0 }) =>
  send('action', { kind: 'Trade', target, number: mine.item, size: mine.size, asked: theirs.item, askedSize: theirs.size });

export const takeBlocked = ({ names }) => (blocked = names);
export const takeSpeaker = ({ player, name }) =>
  (speakers = [{ id: player, name }, ...speakers.filter(other => other.name !== name)].slice(0, SPEAKERS_MAX));
export const takeReturning = ({ isAccepted, seconds }) => (returning = { isAccepted, until: performance.now() + 1000 * seconds });
export const endReturning = () => (returning = { until: 0 });

export function takeOffer(offer, content) {
  const [gives, asks] = [describe(offer.given, content), describe(offer.asked, content)];
  offers = offers.filter(({ player }) => player !== offer.player);
  if (offer.isDone) return addLine(`${offer.name} gave you ${gives}${offer.asked.size ? ` for ${asks}` : ''}.`);
  offers.push({ ...offer, text: `${gives} for ${asks}`, until: performance.now() + OFFER_MILLISECONDS });
  addLine(`${offer.name} offers ${gives} for ${asks}. Accept it under Players (P).`);
}

export function showPlayers({ inventory, others, feet }, content, ownName) {
  const seconds = Math.max(0, Math.ceil((returning.until - performance.now()) / 1000));
  const wait = !seconds ? '' : returning.isAccepted ? `Returning to the spawn in ${seconds} s` : `You can return again in ${seconds} s`;
  write('countdown', returning.isAccepted ? wait : '');
  if (openPanel() !== 'players') return;

  const [carried, items] = [inventory, content.items].map(list => Object.keys(list).map(Number));
  if (!carried.includes(given.item)) given.item = carried[0];
  offers = offers.filter(({ until }) => until > performance.now());
  const metres = ({ body }) => Math.hypot(...feet.map((coordinate, axis) => coordinate - body[axis]));
  const near = others.filter(({ name }) => name).sort((a, b) => metres(a) - metres(b)).slice(0, NEAREST_MAX)
    .map(({ id, name }) => ({ id, name })).sort((a, b) => a.name.localeCompare(b.name));
  const far = [...new Set([...speakers.map(({ name }) => name), ...blocked])]
    .filter(name => name !== ownName && !near.some(other => other.name === name)).sort();

  const canGive = given.item !== undefined;
  const choice = (label, goods, list) => row(label, describe(goods, content),
    button('Other item', () => (goods.item = after(list, goods.item))), button('Other amount', () => (goods.size = after(SIZES, goods.size))));
  const block = name => button(blocked.includes(name) ? 'Unblock' : 'Block', () => send('block', { name, isBlocked: !blocked.includes(name) }));
  const report = id => button('Report', () => send('report', { player: id }), id !== undefined);
  const accept = offer => {
    offers = offers.filter(other => other !== offer);
    trade(offer.player, offer.asked, offer.given);
  };
  fillPanel('players', [given, asked, carried, offers, near, far, blocked, wait, isMicrophoneOn()], () => [
    heading('Trade, within 2.5 m'),
    ...offers.map(offer => row(offer.name, `offers ${offer.text}`, button('Accept', () => accept(offer)))),
    canGive ? choice('You give', given, carried) : row('You carry nothing to give', ''),
    choice('An offer asks for', asked, items),
    heading('Players'),
    ...near.map(({ id, name }) =>
      row(name, '', button('Give', () => trade(id, given), canGive), button('Offer', () => trade(id, given, asked), canGive),
        block(name), report(id))),
    ...far.map(name => row(name, '', block(name), report(speakers.find(other => other.name === name)?.id))),
    heading('Voice'),
    row(`Your microphone is ${isMicrophoneOn() ? 'on' : 'off'}`, '', button(isMicrophoneOn() ? 'Turn off' : 'Turn on', toggleMicrophone)),
    heading('Stuck?'),
    row(wait, '', button('Return to spawn', () => send('return'), !seconds)),
  ]);
}
