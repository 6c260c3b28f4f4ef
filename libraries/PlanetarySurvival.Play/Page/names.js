// The players of this browser. They share one password, which stays in it.
const { held } = await navigator.locks.query();

/**
 * The names that have played here, the preferred one first. Release 1.3 stored only that one.
 * @returns {string[]}
 */
export const knownNames = () => [...new Set([localStorage.name, ...JSON.parse(localStorage.names ?? '[]')])].filter(Boolean);

/** @param {string} name */
function addressOf(name) {
  const address = new URL(location.href);
  address.searchParams.set('name', name);
  return address;
}

/** It is in the address, so a reload goes on as the same player. A new tab takes the first name that no other tab plays. */
export const name = new URLSearchParams(location.search).get('name')
  || knownNames().find(known => !held.some(lock => lock.name === `player ${known}`))
  || `guest-${Math.floor(10_000 + Math.random() * 90_000)}`;

navigator.locks.request(`player ${name}`, { mode: 'shared' }, () => new Promise(() => {}));
history.replaceState(null, '', addressOf(name));

/** Remembers the name once it is known to work. A new one becomes the preferred one, unless it is that of a further tab. */
export function keepName() {
  if (knownNames().includes(name)) return;
  localStorage.names = JSON.stringify([...knownNames(), name]);
  if (!held.some(lock => lock.name !== `player ${name}`)) localStorage.name = name;
}

/** @param {string} other */
export function playAs(other) {
  localStorage.names = JSON.stringify(knownNames());
  if (knownNames().includes(other)) localStorage.name = other;
  location.replace(addressOf(other));
}
