// The player's account, and the WebSocket to the program that runs its GameClient.
import { distances } from './quality.js';

const RETRY_MILLISECONDS = 2000;
let socket, retry;

// The name is in the address, so a reload goes on as the same player. A new tab takes the last name, unless another tab plays it.
async function chooseName() {
  const address = new URL(location);
  const { held } = await navigator.locks.query();
  const last = held.some(lock => lock.name === `player ${localStorage.name}`) ? null : localStorage.name;
  const name = address.searchParams.get('name') || last || `guest-${Math.floor(10_000 + Math.random() * 90_000)}`;
  navigator.locks.request(`player ${name}`, { mode: 'shared' }, () => new Promise(() => {}));
  address.searchParams.set('name', name);
  history.replaceState(null, '', address);
  return name;
}

export const name = await chooseName();

// The login overlaps the loading of the game, and messages wait here until it is loaded.
const early = [];
let deliver = (type, message) => early.push([type, message]);
connect();

// From now on, calls the handler named by each message's type.
export function receive(on) {
  deliver = (type, message) => on[type](message);
  for (const [type, message] of early.splice(0)) deliver(type, message);
}

export function disconnect() {
  clearTimeout(retry);
  socket.onclose = null;
  socket.close();
}

// Reconnects unless the program gave a final reason.
function connect() {
  let end = { text: 'The Play program is not running.', retry: true };
  socket = new WebSocket(`ws://${location.host}/game`);
  socket.binaryType = 'arraybuffer';
  socket.onopen = () => send('login', { name, password: localStorage.password ??= crypto.randomUUID(), ...distances });
  socket.onmessage = ({ data }) => {
    if (data instanceof ArrayBuffer) return deliver('mesh', data);
    const message = JSON.parse(data);
    if (message.type === 'end') end = message;
    else deliver(message.type, message);
  };
  socket.onclose = () => {
    deliver('closed', end.reason === 'WrongPassword'
      ? `The name ${name} belongs to another player or browser. Put another name in the address.`
      : `${end.text} ${end.retry ? 'Trying again …' : 'Reload the page to try again.'}`);
    if (end.retry) retry = setTimeout(connect, RETRY_MILLISECONDS);
  };
}

// Remembers the name for the next visit, once it is known to work.
export function keepName() {
  localStorage.name = name;
}

// Returns false if the socket is not open.
export function send(type, fields) {
  if (socket?.readyState !== WebSocket.OPEN) return false;
  socket.send(JSON.stringify({ type, ...fields }));
  return true;
}
