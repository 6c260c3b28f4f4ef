// Drains or undrains a server: asks first, asks for a key if the gateway wants one, and says how it went.
const PATIENCE_MS = 10_000;

/** Only kept as long as the page is open. */
let key = '';

/**
 * @param {string} server
 * @param {boolean} isDrained Whether the server is to be drained, or else undrained.
 * @returns {Promise<string>} Why nothing has changed; empty after a success or a cancellation.
 */
export async function drain(server, isDrained) {
  const question = `Drain ${server}? Its regions and players move to other servers, and it stays empty until it is undrained.`;
  if (isDrained && !await ask('confirm', question))
    return '';

  while (true) {
    let answer;
    try {
      answer = await fetch(`/coordinator/v1/mesh/servers/${encodeURIComponent(server)}/drain`, {
        method: isDrained ? 'PUT' : 'DELETE', credentials: 'omit', signal: AbortSignal.timeout(PATIENCE_MS),
        headers: key ? { Authorization: `Bearer ${encodeURI(key)}` } : {},
      });
    } catch {
      return `The gateway did not answer. When it is back, check the state of ${server} and try again.`;
    }

    if (answer.ok)
      return '';
    if (answer.status !== 401 && answer.status !== 403) {
      const problem = await answer.json().catch(() => null);
      return problem?.detail ?? `No coordinator answered the gateway (HTTP ${answer.status}). Try again.`;
    }

    const field = /** @type {HTMLInputElement} */ (document.querySelector('#key input'));
    const refusal = !key ? 'This needs a key.' : answer.status === 401 ? 'The gateway does not know that key.' : 'That key may not drain.';
    field.value = key = '';
    if (!await ask('key', `${refusal} 'ops key create NAME --role operator' makes one.`))
      return '';
    key = field.value.trim();
  }
}

/**
 * @param {string} id Of a dialog.
 * @param {string} text
 * @returns {Promise<boolean>} False if the dialog was cancelled.
 */
function ask(id, text) {
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById(id));
  dialog.querySelector('p').textContent = text;
  dialog.querySelector('button[type=button]').addEventListener('click', () => dialog.close(), { once: true });
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise(resolve => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true }));
}
