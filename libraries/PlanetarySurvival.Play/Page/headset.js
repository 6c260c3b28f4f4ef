// WebXR: the headset moves the camera, and the controllers are the hands.
import { createHand } from './figures.js';
import { moveFocus, pressFocused } from './menu.js';
import { openPanel } from './panels.js';
import { camera, renderer, rig } from './stage.js';

const DEAD_ZONE = 0.15;
const SNAP_RADIANS = Math.PI / 6;

const devices = {};
const pressed = new Set();
let commands;

export async function offerHeadset(button, allCommands, tell) {
  commands = allCommands;
  for (const index of [0, 1]) {
    const [ray, grip] = [renderer.xr.getController(index), renderer.xr.getControllerGrip(index)];
    rig.add(ray, grip.add(createHand()));
    ray.addEventListener('connected', ({ data }) => (devices[data.handedness] = { ray, grip, source: data }));
    ray.addEventListener('disconnected', ({ data }) => delete devices[data.handedness]);
  }

  button.onclick = () => navigator.xr.requestSession('immersive-vr', { requiredFeatures: ['local-floor'] })
    .then(session => renderer.xr.setSession(session))
    .catch(problem => tell(`VR did not start: ${problem.message}`));
  button.hidden = !await navigator.xr?.isSessionSupported('immersive-vr');
}

function once(name, isDown, action) {
  if (!isDown) {
    pressed.delete(name);
  } else if (!pressed.has(name)) {
    pressed.add(name);
    action();
  }
}

// Buttons and axes follow the xr-standard mapping.
export function readHeadset() {
  const { left, right } = devices;
  const down = (device, button) => device?.source.gamepad?.buttons[button]?.pressed ?? false;
  const stick = (device, axis) => device?.source.gamepad?.axes[axis] ?? 0;
  const move = value => (Math.abs(value) > DEAD_ZONE ? value : 0);

  once('turn', Math.abs(stick(right, 2)) > 0.6, () => (rig.rotation.y -= Math.sign(stick(right, 2)) * SNAP_RADIANS));
  once('focus', Math.abs(stick(right, 3)) > 0.6, () => moveFocus(Math.sign(stick(right, 3))));
  once('dig', down(right, 0), openPanel() ? pressFocused : commands.dig);
  once('menu', down(left, 5), commands.nextPanel);
  once('strike', down(right, 3), commands.strike);
  once('mend', down(left, 3), commands.mend);
  once('use', down(right, 1), commands.use);
  once('take', down(left, 0), commands.take);
  once('step', down(left, 4), () => commands.step(1));

  const hanging = side => ({ position: camera.position.clone().add({ x: 0.25 * side, y: -0.7, z: 0 }), quaternion: camera.quaternion });
  return {
    right: move(stick(left, 2)),
    forward: move(-stick(left, 3)),
    jump: down(right, 4),
    run: down(left, 1),
    fly: down(right, 5),
    leftHand: left?.grip ?? hanging(-1),
    rightHand: right?.grip ?? hanging(1),
    aim: right?.ray ?? camera,
  };
}
