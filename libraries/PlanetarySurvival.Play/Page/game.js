// The frame loop: it sends the controls to the program, and draws the newest frame that came back.
import * as THREE from './three.module.js';
import { showAccount } from './account.js';
import { confirmLine, openChat, restoreLines } from './chat.js';
import { showCrafting } from './crafting.js';
import { createHand, showFigures } from './figures.js';
import { offerHeadset, readHeadset } from './headset.js';
import { look } from './hooks.js';
import { $, addLine, write } from './hud.js';
import { select, selected, step, takeBelongings } from './inventory.js';
import { listen, readKeyboard } from './keyboard.js';
import { receive, send } from './link.js';
import { showMenu } from './menu.js';
import { toggleMicrophone } from './microphone.js';
import { keepName, name } from './names.js';
import { showNetwork, takeProfile, takeProfiles } from './network.js';
import { showChange, showOverlay } from './overlay.js';
import { closePanel, openPanel, showPanel, togglePanel } from './panels.js';
import { placePlayArea, recentres } from './playarea.js';
import { endReturning, showPlayers, takeLists, takeReported, takeReturning, takeSpeaker, togglePlayers } from './players.js';
import { showRules, takeGame } from './rules.js';
import { clearBatches, shiftBatches, showSite, takeBatch } from './scenery.js';
import { updateSky } from './sky.js';
import { camera, renderer, rig, scene, shared, standAt } from './stage.js';
import { lookInside, showStructure, takeResult } from './structure.js';
import { addMesh, clearMeshes, removeMesh, shiftMeshes, takeColours } from './terrain.js';
import { showVoices, takeVoice, takeVoiceStream } from './voices.js';

const [JUMP, RUN, JETPACK] = [1, 2, 8];
const Z = new THREE.Vector3(0, 0, 1);

const marker = new THREE.Mesh(new THREE.RingGeometry(0.13, 0.16, 32), new THREE.MeshBasicMaterial({ transparent: true, opacity: 0.7, depthTest: false }));
scene.add(marker);

let content, frame, failure;
let [drawnAt, hasPlayed] = [0, false];

write('name', name);
$('components').hidden = look.showsComponents === false;
receive({
  begin: () => {
    $('changes').replaceChildren();
    clearMeshes();
    clearBatches();
    look.begin?.();
  },
  game: message => {
    takeGame(message);
    takeVoiceStream(message);
    showFigures({ others: [], bodies: [] }, content);
  },
  content: message => {
    content = message;
    takeColours(content.colours);
    showFigures({ others: [], bodies: [] }, content);
  },
  belongings: takeBelongings,
  frame: message => (frame = message),
  mesh: addMesh,
  batch: takeBatch,
  removed: ({ id }) => removeMesh(id),
  change: showChange,
  profiles: takeProfiles,
  profile: takeProfile,
  teleported: ({ shift }) => {
    shiftMeshes(shift);
    shiftBatches(shift);
    endReturning();
  },
  chat: line => {
    if (line.name) takeSpeaker(line);
    addLine(line.text, line.name || 'operator');
  },
  voice: message => {
    if (message.name) takeSpeaker(message);
    takeVoice(message);
  },
  said: confirmLine,
  notice: ({ text }) => addLine(text),
  result: result => {
    const { label, action, refusal, text, outcome } = result;
    if (action || label !== 'Open' || outcome !== 'Done') addLine(`${label}: ${(action && look.explain?.(action, refusal)) || text}`);
    takeResult(result);
  },
  lists: takeLists,
  reported: takeReported,
  returning: takeReturning,
  closed: ({ text, retry }) => {
    frame = undefined;
    restoreLines();
    write('status', `${text} ${retry ? 'Trying again …' : 'Press P to go on.'}`);
    if (!retry) showAccount(failure = text);
  },
});

const action = (kind, number) => send('action', { kind, number });
const aimed = () => frame?.world?.bodies.find(({ id }) => id === frame.world.aim?.body);
const unlessBound = (command, standard) => () => look.command?.(command, aimed(), selected()) || standard();

function use() {
  if (selected()?.use) action(selected().use, selected().piece ?? selected().number);
  else addLine('Select a material, structure or piece in the belt (1 to 9). Digging yields materials.');
}

const commands = {
  select,
  step,
  use: unlessBound('use', use),
  dig: unlessBound('dig', () => action('Dig')),
  take: () => action('Take'),
  drop: () => (selected()?.isItem ? action('Drop', selected().number) : addLine('Select an item to drop.')),
  open: () => (openPanel() === 'structure' ? showPanel() : lookInside()),
  strike: unlessBound('strike', () => action('Strike')),
  mend: () => action('Mend'),
  chat: openChat,
  microphone: toggleMicrophone,
  help: () => $('help').querySelector('dl').toggleAttribute('hidden'),
  crafting: () => togglePanel('crafting'),
  actions: () => togglePanel('actions'),
  components: () => $('components').toggleAttribute('hidden'),
  players: () => (failure ? showAccount(failure) : togglePlayers()),
  close: closePanel,
  nextPanel: () => {
    const first = content?.structures[aimed()?.item] ? commands.open : commands.players;
    const next = { structure: commands.players, players: commands.crafting, crafting: commands.actions, actions: commands.close };
    (next[openPanel()] ?? first)();
  },
};
listen(commands, () => renderer.xr.isPresenting || sendControls(readKeyboard(0)));
$('close').onclick = closePanel;
$('microphone').onclick = () => {
  $('microphone').blur();
  toggleMicrophone();
};
offerHeadset($('vr'), commands, addLine);

// One picture of the sky, with a figure too small to see, compiles most shaders while the login is under way.
const speck = createHand();
speck.scale.setScalar(1e-3);
camera.add(speck.translateZ(-1));
renderer.render(scene, camera);
speck.removeFromParent();

function statusOf({ state, problem, queuePosition }) {
  if (queuePosition) return `The server is full. You are number ${queuePosition} in the queue.`;
  return state === 'Playing' ? '' : `${state} … ${problem}`;
}

renderer.setAnimationLoop(now => {
  const seconds = Math.min((now - drawnAt) / 1000, 0.25);
  drawnAt = now;
  sendControls(renderer.xr.isPresenting ? readHeadset() : readKeyboard(seconds));
  if (frame) write('status', statusOf(frame));
  if (!frame?.world) return;

  if (!hasPlayed) keepName();
  hasPlayed = true;
  shared.seconds.value = now / 1000;
  show(frame);
  renderer.render(scene, camera);
});

function sendControls({ right, forward, jump, run, fly, leftHand, rightHand, aim }) {
  const pose = ({ position, quaternion }) => [...position, ...quaternion];
  placePlayArea(frame?.world);
  send('controls', {
    right: Math.round(127 * right),
    forward: Math.round(127 * forward),
    buttons: jump * JUMP | run * RUN | fly * JETPACK,
    playArea: [0, 0, 0, ...rig.getWorldQuaternion(new THREE.Quaternion())],
    head: pose(camera),
    leftHand: pose(leftHand),
    rightHand: pose(rightHand),
    aim: pose(aim),
    milliseconds: drawnAt,
    recentres,
    piece: selected()?.piece ?? 0,
  });
}

function show({ world, isTerrainComplete }) {
  standAt(world);
  updateSky();
  showFigures(world, content);
  showSite(world.site, content);
  look.show?.(world);
  showCrafting();
  showStructure(world, content);
  showPlayers(world, content);
  showVoices();
  showMenu(renderer.xr.isPresenting);
  showOverlay(frame);
  showNetwork(frame.network);
  $('view').ariaBusy = !isTerrainComplete;
  Object.assign($('fuel'), { max: Math.max($('fuel').max, world.fuel), value: world.fuel, hidden: world.fuel >= $('fuel').max });

  const [{ aim }, body] = [world, aimed()];
  const player = world.target?.isPlayer ? world.target.name ?? 'a player' : undefined;
  const label = player ?? body?.type ?? content.structures[body?.item]?.name ?? content.items[body?.item] ?? aim?.label;
  const thing = player ? undefined : body;
  const owned = thing?.owner ? `${label} of ${thing.owner}` : label;
  write('target', [owned, ...(thing && look.notesOf?.(thing)) ?? []].filter(Boolean).join(', '));
  const advice = selected() ? '' : 'You carry nothing. Dig or harvest with X; I lists what you can make.';
  write('hint', world.site?.problem ? `Build: ${world.site.problem}` : advice);
  showRules(world, label);
  marker.visible = aim !== null;
  if (!aim) return;
  marker.position.fromArray(aim.place);
  marker.quaternion.setFromUnitVectors(Z, new THREE.Vector3(...aim.normal));
}
