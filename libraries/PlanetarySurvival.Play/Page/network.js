// The simulated link that the player chooses, and what the SDK's meter says about the connection.
import { $, element, write } from './hud.js';
import { send } from './link.js';

const choice = /** @type {HTMLSelectElement} */ ($('network'));

// The choice is in the address, so it holds after a reload or a reconnect.
choice.onchange = () => {
  const address = new URL(location.href);
  address.searchParams.set('network', choice.value);
  history.replaceState(null, '', address);
  send('network', { name: choice.value });

  // Otherwise the keys for walking would choose again.
  choice.blur();
};

/** @param {{ profiles: { name: string, text: string }[] }} message */
export function takeProfiles({ profiles }) {
  choice.replaceChildren(...profiles.map(({ name, text }) => element('option', { value: name, title: text }, name)));
  const name = new URLSearchParams(location.search).get('network');
  if (name) send('network', { name });
}

/** @param {{ name: string, text: string }} profile */
export function takeProfile({ name, text }) {
  choice.value = name;
  choice.title = text;
}

/** @param {{ lag: number, loss: number, isServerBusy: boolean, isDownloadLimited: boolean, isUploadLimited: boolean }} network */
export function showNetwork({ lag, loss, isServerBusy, isDownloadLimited, isUploadLimited }) {
  write('quality', `lag ${Math.round(lag)} ms, ${Math.round(100 * loss)} % loss`);
  const limits = [
    isServerBusy && 'the server is busy',
    isDownloadLimited && 'the downlink is full',
    isUploadLimited && 'the uplink is full',
  ];
  write('limits', limits.filter(Boolean).join(', '));
}
