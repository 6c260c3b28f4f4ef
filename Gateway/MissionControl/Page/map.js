// What comes over the web socket goes to the table, the list of events and the globe.
import { colourOf } from './colours.js';
import { Events } from './events.js';
import { Panel } from './panel.js';

const element = id => document.getElementById(id);
const events = new Events(element('events'));
const panel = new Panel();
let globe = null;
let regions = [];
let mesh = null;

function take(message) {
  if (message.regions) {
    const changed = events.compareRegions(regions, message.regions);
    regions = message.regions;
    globe?.showRegions(regions, changed);
  } else {
    events.compareMesh(mesh, message);
    mesh = message;
    globe?.showPlayers(mesh.servers);
  }

  if (message.boundaries) {
    element('overlap').textContent = message.boundaries.length === 0 ? '–' : message.boundaries.flatMap(({ entities }) => entities).length;
    globe?.showZones(message.boundaries);
  }

  if (mesh)
    panel.show(mesh, regions);
}

function listen() {
  const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/map/live`);
  socket.onmessage = event => take(JSON.parse(event.data));
  socket.onopen = () => tell('');
  socket.onclose = () => {
    tell('The gateway is unreachable. The map shows stale data.');
    setTimeout(listen, 1000);
  };
}

function tell(text) {
  element('notice').textContent = text;
  element('notice').hidden = text === '';
}

async function readPlanet() {
  while (true) {
    const answer = await fetch('/api/v1/planet').catch(() => null);
    if (answer?.ok)
      return answer.json();
    await new Promise(resolve => setTimeout(resolve, 1000));
  }
}

async function showGlobe() {
  let Globe;
  try {
    ({ Globe } = await import('./globe.js'));
  } catch {
    tell('The planet cannot be drawn: this gateway was built without npm, so three.js is missing. Everything else works.');
    return;
  }

  const planet = await readPlanet();
  try {
    globe = new Globe(element('globe'), planet, colourOf);
  } catch {
    tell('The planet cannot be drawn: this browser does not support WebGL. Everything else works.');
    return;
  }

  globe.onPick = place => panel.pick(place);
  globe.showRegions(regions, []);
  if (mesh)
    globe.showPlayers(mesh.servers);
  element('to-players').onclick = () => globe.goToPlayers();
  element('to-planet').onclick = () => globe.goToPlanet();
  element('heat').onclick = ({ target }) => target.setAttribute('aria-pressed', globe.toggleHeat());
  document.documentElement.dataset.ready = '';
}

document.addEventListener('keydown', event => {
  if (event.ctrlKey || event.altKey || event.metaKey || event.target.closest('dialog'))
    return;
  const button = { p: 'to-players', h: 'heat', Home: 'to-planet' }[event.key];
  if (button)
    element(button).click();
});

listen();
showGlobe();
