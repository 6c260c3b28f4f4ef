// The panel that chooses who plays in this tab. It opens by itself when the login has failed for good.
import { $, element } from './hud.js';
import { knownNames, name, playAs } from './names.js';
import { button, heading, row, showPanel } from './panels.js';

/** @param {string} [problem] Why the player does not play. */
export function showAccount(problem) {
  const input = element('input', { ariaLabel: 'Name', autocomplete: 'off', maxLength: 100 });
  const playNew = () => (input.value.trim() ? playAs(input.value.trim()) : input.focus());
  input.onkeydown = (/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && playNew();
  const others = knownNames().filter(other => other !== name);
  $('account').replaceChildren(
    problem ? row(problem, '', button('Try again', () => playAs(name))) : row(`You are ${name}`, ''),
    heading('Play as another player, with its own inventory and buildings'),
    ...others.map(other => row(other, 'has played in this browser', button('Play', () => playAs(other)))),
    row('New name', '', input, button('Play', playNew)));
  showPanel('account');
}
