// The chat field. It counts bytes, as servers do, and a line that was not sent comes back into it.
import { $, addLine, write } from './hud.js';
import { send } from './link.js';

const BYTES_MAX = 200;

const input = /** @type {HTMLInputElement} */ ($('say'));
const unconfirmed = [];

/** @type {HTMLElement | undefined} What had the focus before the chat. */
let focused;

const bytes = () => new TextEncoder().encode(input.value.trim()).length;

function count() {
  write('bytes', `${bytes()} / ${BYTES_MAX} bytes`);
  input.ariaInvalid = String(bytes() > BYTES_MAX);
}

function submit() {
  const text = input.value.trim();
  if (bytes() > BYTES_MAX) return addLine(`The message is ${bytes() - BYTES_MAX} bytes too long. Shorten it.`);
  if (text && !send('chat', { text })) return addLine('The message was not sent, because you are not connected.');
  if (text) unconfirmed.push(text);
  input.value = '';
  closeChat();
}

function closeChat() {
  input.blur();
  focused?.focus();
}

input.oninput = count;
input.onblur = () => ($('draft').hidden = true);
input.onkeydown = event => {
  if (event.isComposing) return;
  if (event.key === 'Enter') submit();
  if (event.key === 'Escape') closeChat();
};

export function openChat() {
  focused = /** @type {HTMLElement} */ (document.activeElement);
  $('draft').hidden = false;
  count();
  input.focus();
}

// The program answers each line, in order.
export function confirmLine({ problem }) {
  const text = unconfirmed.shift();
  if (!problem) return;
  input.value = `${input.value} ${text}`.trim();
  count();
  addLine(`${problem} It is still in the chat field.`);
}

export function restoreLines() {
  while (unconfirmed.length > 0) confirmLine({ problem: 'The message may not have been sent.' });
}
