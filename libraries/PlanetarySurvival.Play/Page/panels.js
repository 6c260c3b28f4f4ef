// The panels in the middle of the screen. At most one is open. Their controls are buttons, which the headset's menu can press too.
import { $, addLine, element } from './hud.js';

const PANELS = ['structure', 'players', 'crafting', 'actions', 'account', 'question'];

/** @type {Record<string, string>} */
const drawn = {};

/** @type {(() => void) | undefined} Leaves the question for the panel that has asked it. */
let goBack;

export const openPanel = () => PANELS.find(id => !$(id).hidden);

/** @param {string} [id] Without one, all panels close. */
export function showPanel(id) {
  /** @type {HTMLElement} */ (document.activeElement).blur();
  for (const one of PANELS) $(one).hidden = one !== id;
  $('close').hidden = !id;
  if (!id) return;
  document.exitPointerLock();
  $(id).focus();
}

/** @param {string} id */
export const togglePanel = id => showPanel(openPanel() === id ? undefined : id);
export const closePanel = () => (openPanel() === 'question' ? goBack() : showPanel());

/**
 * Rebuilds a panel when its state has changed. Rows that stay the same keep their elements, so that a click that has begun still ends.
 * @param {string} id
 * @param {unknown} state
 * @param {() => (HTMLElement | false)[]} build
 */
export function fillPanel(id, state, build) {
  const key = JSON.stringify(state);
  if (drawn[id] === key) return;
  drawn[id] = key;

  const [panel, focused] = [$(id), /** @type {HTMLElement} */ (document.activeElement)];
  const place = [...panel.children].findIndex(old => old.contains(focused));
  const rows = build().filter(row => row !== false);
  rows.forEach((row, i) => {
    const old = panel.children[i];
    if (!old) panel.append(row);
    else if (!old.isEqualNode(row)) old.replaceWith(row);
    else old.querySelectorAll('button').forEach((kept, j) => (kept.onclick = row.querySelectorAll('button')[j].onclick));
  });
  while (panel.children.length > rows.length) panel.lastChild.remove();
  if (place >= 0 && !focused.isConnected) refocus(panel, focused.dataset.key, place);
}

/**
 * If the button is gone, the row in its place takes the focus. Another button would be pressed by the next Enter.
 * @param {HTMLElement} panel
 * @param {string | undefined} key
 * @param {number} place
 */
function refocus(panel, key, place) {
  const same = [...panel.querySelectorAll('button')].find(one => one.dataset.key === key);
  const row = /** @type {HTMLElement} */ (panel.children[place] ?? panel.lastChild);
  (same ?? Object.assign(row, { tabIndex: -1 })).focus({ preventScroll: true });
}

/**
 * Asks before a step that cannot be undone. Cancel has the focus.
 * @param {string} title
 * @param {string} consequence
 * @param {Record<string, () => void>} answers By their labels.
 */
export function ask(title, consequence, answers) {
  const [panel, focused] = [openPanel(), /** @type {HTMLElement} */ (document.activeElement)];
  goBack = () => {
    showPanel(panel);
    focused.focus();
  };
  const choices = Object.entries({ Cancel: () => {}, ...answers }).map(([label, act]) => button(label, event => {
    // The second click of a double click was meant for the button that has asked.
    if (event.detail > 1) return;
    goBack();
    act();
  }));
  $('question').replaceChildren(heading(title), row(consequence, ''), row('', '', ...choices));
  showPanel('question');
  choices[0].focus();
}

/** @param {string} text */
export const heading = text => element('h2', {}, text);

/**
 * A button that has a problem says it when pressed. It is not disabled, which would take the focus from it.
 * @param {string} label
 * @param {(event: MouseEvent) => void} act
 * @param {string | null | false} [problem]
 * @param {string} [key] Identifies the button in its row, if the label changes.
 * @returns {HTMLButtonElement}
 */
export function button(label, act, problem, key = label) {
  const refusal = { ariaDisabled: 'true', title: problem, onclick: () => addLine(`${label}: ${problem}`) };
  const created = element('button', problem ? refusal : { onclick: act }, label);
  created.dataset.key = key;
  return created;
}

/**
 * @param {string} name Identifies the row in its panel.
 * @param {string} note
 * @param {HTMLElement[]} controls
 * @returns {HTMLElement}
 */
export function row(name, note, ...controls) {
  for (const control of controls) control.dataset.key = `${name} ${control.dataset.key}`;
  return element('p', {}, element('span', {}, `${name} `, element('span', { className: 'dim' }, note)), ...controls);
}
