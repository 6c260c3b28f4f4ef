// Starts the game, or says why it cannot start.
import { disconnect } from './link.js';

try {
  await import('./game.js');
} catch (problem) {
  disconnect();
  const isMissing = (await fetch('three.module.js')).status === 404;
  document.getElementById('status').textContent = isMissing
    ? 'The game cannot be drawn: it was built without npm, so three.js is missing. Install npm and start it again.'
    : `The game cannot start; it needs WebGL 2. ${problem.message}`;
  throw problem;
}
