// The player's account, and the WebSocket to the program that runs its GameClient.
const RETRY_MILLISECONDS = 2000;
let socket;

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

// Calls the handler named by each message's type, and reconnects unless the program gave a final reason.
export function connect(distances, on) {
  let end = { text: 'The Play program is not running.', retry: true };
  socket = new WebSocket(`ws://${location.host}/game`);
  socket.binaryType = 'arraybuffer';
  socket.onopen = () => send('login', { name, password: localStorage.password ??= crypto.randomUUID(), ...distances });
  socket.onmessage = ({ data }) => {
    if (data instanceof ArrayBuffer) return on.mesh(data);
    const message = JSON.parse(data);
    if (message.type === 'end') end = message;
    else on[message.type](message);
  };
  socket.onclose = () => {
    on.closed(end.reason === 'WrongPassword'
      ? `The name ${name} belongs to another player or browser. Put another name in the address.`
      : `${end.text} ${end.retry ? 'Trying again …' : 'Reload the page to try again.'}`);
    if (end.retry) setTimeout(connect, RETRY_MILLISECONDS, distances, on);
  };
}

// Remembers the name for the next visit, once it is known to work.
export function keepName() {
  localStorage.name = name;
}

export function send(type, fields) {
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify({ type, ...fields }));
}
