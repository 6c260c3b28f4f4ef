// The rows of the players' panel that choose, give and accept goods.
import { belongings } from './inventory.js';
import { send } from './link.js';
import { ask, button, row } from './panels.js';

/**
 * @typedef {{ item: number, size: number }} Goods
 * @typedef {{ player: string, text: string, given: Goods, asked: Goods, problem: string | null }} Offer
 * @typedef {{ items: Record<number, string>, unitsPerSize: Record<number, number> }} Content
 */

const SIZES = [1, 2, 5, 10, 20, 50];
const NOTHING = { item: 0, size: 0 };

/** What the player has chosen. */
export const terms = { given: { item: 0, size: 1 }, asked: { item: 0, size: 1 } };

/** @type {(goods: Goods, content: Content) => string} */
const describe = ({ item, size }, content) => `${size * content.unitsPerSize[item]} ${content.items[item]}`;

/** @type {(list: number[], value: number) => number} */
const after = (list, value) => list[(list.indexOf(value) + 1) % list.length];

/** @type {(target: string, mine: Goods, theirs: Goods) => void} */
const trade = (target, mine, theirs) =>
  send('action', { kind: 'Trade', target, number: mine.item, size: mine.size, asked: theirs.item, askedSize: theirs.size });

const tradable = () => belongings.items.filter(({ tradeSizeMax }) => tradeSizeMax > 0);
const sizesToGive = () => SIZES.filter(size => size <= tradable().find(({ number }) => number === terms.given.item)?.tradeSizeMax);

/**
 * Keeps the choice within what the player carries, and the two sides different.
 * @param {Content} content
 */
export function limitTerms(content) {
  if (sizesToGive().length === 0) terms.given.item = tradable()[0]?.number ?? 0;
  terms.given.size = sizesToGive().findLast(size => size <= terms.given.size) ?? 1;
  if (terms.asked.item === terms.given.item) terms.asked.item = after(Object.keys(content.items).map(Number), terms.asked.item);
}

/**
 * Why the player can give nothing; null if it can.
 * @param {Content} content
 */
function whyNothing(content) {
  if (tradable().length > 0) return null;
  const [rest] = belongings.items;
  if (!rest) return 'you carry nothing; dig or harvest first';
  return `${rest.name} is traded in lots of ${content.unitsPerSize[rest.number]}, you have ${rest.units}; dig more, or drop it (Q)`;
}

/**
 * Always three rows, so that an offer does not move the buttons below it.
 * @param {Offer[]} offers
 * @param {Content} content
 */
export function tradeRows([offer, ...waiting], content) {
  /** @type {(label: string, goods: Goods, items: number[], sizes: number[], problem?: string | null) => HTMLElement} */
  const choice = (label, goods, items, sizes, problem) => row(label, problem ?? describe(goods, content),
    button('Other item', () => (goods.item = after(items, goods.item)), problem),
    button('Other amount', () => (goods.size = after(sizes, goods.size)), problem));
  const note = offer ? offer.problem ?? `offer 1 of ${1 + waiting.length}` : 'an offer to you appears here';
  const none = !offer && 'there is no offer';
  return [
    choice('You give', terms.given, tradable().map(({ number }) => number), sizesToGive(), whyNothing(content)),
    choice('An offer asks for', terms.asked, Object.keys(content.items).map(Number), SIZES),
    row(offer?.text ?? 'Nobody offers you a trade', `\n${note}`,
      button('Accept', () => trade(offer.player, offer.asked, offer.given), none || offer.problem),
      button('Decline', () => send('decline', { player: offer.player }), none)),
  ];
}

/**
 * @param {{ id?: string, name: string }} other
 * @param {string | false} distanceProblem
 * @param {Content} content
 */
export function tradeButtons({ id, name }, distanceProblem, content) {
  const [given, asked, problem] = [{ ...terms.given }, { ...terms.asked }, distanceProblem || whyNothing(content)];
  const confirm = () =>
    ask(`Give ${describe(given, content)} to ${name}?`, 'You get nothing for it.', { Give: () => trade(id, given, NOTHING) });
  return [button('Give', confirm, problem), button('Offer', () => trade(id, given, asked), problem)];
}
