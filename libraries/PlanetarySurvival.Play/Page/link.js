// The WebSocket to the program that runs the player's GameClient.
import { name } from './names.js';
import { distances } from './quality.js';

const RETRY_MILLISECONDS = 2000;
let socket, retry;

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
  let end = { text: 'The Play program is not running. Start it, or the AppHost.', retry: true };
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
    deliver('closed', end);
    if (end.retry) retry = setTimeout(connect, RETRY_MILLISECONDS);
  };
}

// Returns false if the socket is not open.
export function send(type, fields) {
  if (socket?.readyState !== WebSocket.OPEN) return false;
  socket.send(JSON.stringify({ type, ...fields }));
  return true;
}
