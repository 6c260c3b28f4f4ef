// The frame loop: it sends the controls to the program, and draws the newest frame that came back.
import * as THREE from './three.module.js';
import { createHand, showFigures } from './figures.js';
import { offerHeadset, readHeadset } from './headset.js';
import { $, addLine, openChat, showResult, write } from './hud.js';
import { select, selected, showInventory, step } from './inventory.js';
import { listen, readKeyboard } from './keyboard.js';
import { keepName, name, receive, send } from './link.js';
import { showChange, showOverlay } from './overlay.js';
import { updateSky } from './sky.js';
import { camera, renderer, rig, scene, shared, standAt } from './stage.js';
import { addMesh, clearMeshes, removeMesh } from './terrain.js';

const [JUMP, RUN, JETPACK] = [1, 2, 8];
const LEAN_METRES = 0.5;
const [Y, Z] = [new THREE.Vector3(0, 1, 0), new THREE.Vector3(0, 0, 1)];

const marker = new THREE.Mesh(new THREE.RingGeometry(0.13, 0.16, 32), new THREE.MeshBasicMaterial({ transparent: true, opacity: 0.7, depthTest: false }));
scene.add(marker);

const feet = new THREE.Vector3(); // in the room
let content, frame;
let [drawnAt, hasPlayed] = [0, false];

write('name', name);
receive({
  content: message => {
    content = message;
    $('changes').replaceChildren();
    clearMeshes();
  },
  frame: message => (frame = message),
  mesh: addMesh,
  removed: ({ id }) => removeMesh(id),
  change: showChange,
  chat: line => addLine(line.text, line.name || 'operator'),
  notice: ({ text }) => addLine(text),
  result: result => showResult(result, content),
  closed: reason => {
    frame = undefined;
    write('status', reason);
  },
});

const action = (kind, number) => send('action', { kind, number });
const commands = {
  select,
  step,
  dig: () => action('Dig'),
  take: () => action('Take'),
  use: () => (selected()?.use ? action(selected().use, selected().number) : addLine('Select a material or a structure. Digging yields materials.')),
  drop: () => (selected() && selected().use !== 'Build' ? action('Drop', selected().number) : addLine('Select an item to drop.')),
  chat: () => openChat(text => send('chat', { text })),
  help: () => $('help').querySelector('dl').toggleAttribute('hidden'),
  crafting: () => $('crafting').toggleAttribute('hidden') || document.exitPointerLock(),
};
listen(commands, () => renderer.xr.isPresenting || sendControls(readKeyboard(0)));
offerHeadset($('vr'), commands, addLine);

// One picture of the sky, with a figure too small to see, compiles most shaders while the login is under way.
const speck = createHand();
speck.scale.setScalar(1e-3);
camera.add(speck.translateZ(-1));
renderer.render(scene, camera);
speck.removeFromParent();

renderer.setAnimationLoop(now => {
  sendControls(renderer.xr.isPresenting ? readHeadset() : readKeyboard(Math.min((now - drawnAt) / 1000, 0.25)));
  drawnAt = now;
  if (frame) write('status', frame.state === 'Playing' ? '' : `${frame.state} … ${frame.problem}`);
  if (!frame?.world) return;

  if (!hasPlayed) keepName();
  hasPlayed = true;
  shared.seconds.value = now / 1000;
  show(frame);
  renderer.render(scene, camera);
});

// The body faces where the head looks. A person in VR can lean away from it; beyond that limit the room slides, because only inputs move the body.
function sendControls({ right, forward, jump, run, fly, leftHand, rightHand, aim }) {
  const yaw = new THREE.Quaternion().setFromAxisAngle(Y, new THREE.Euler().setFromQuaternion(camera.quaternion, 'YXZ').y);
  const [underHead, back] = [camera.position.clone().setY(0), yaw.invert()];
  feet.sub(underHead).clampLength(0, renderer.xr.isPresenting ? LEAN_METRES : 0).add(underHead);
  const inBody = ({ position, quaternion }) => [...position.clone().sub(feet).applyQuaternion(back), ...back.clone().multiply(quaternion)];
  rig.position.copy(feet).applyQuaternion(rig.quaternion).negate();
  send('controls', {
    right: Math.round(127 * right),
    forward: Math.round(127 * forward),
    buttons: jump * JUMP | run * RUN | fly * JETPACK,
    heading: camera.getWorldDirection(new THREE.Vector3()).toArray(),
    head: inBody(camera),
    leftHand: inBody(leftHand),
    rightHand: inBody(rightHand),
    aim: inBody(aim),
  });
}

function show({ world, isTerrainComplete }) {
  standAt(world);
  updateSky();
  showFigures(world, content);
  showInventory(world, content);
  showOverlay(frame);
  $('view').ariaBusy = !isTerrainComplete;
  Object.assign($('fuel'), { max: Math.max($('fuel').max, world.fuel), value: world.fuel, hidden: world.fuel >= $('fuel').max });

  const { aim } = world;
  write('target', content.structures[aim?.item]?.name ?? content.items[aim?.item] ?? '');
  marker.visible = aim !== null;
  if (!aim) return;
  marker.position.fromArray(aim.place);
  marker.quaternion.setFromUnitVectors(Z, new THREE.Vector3(...aim.normal));
}
