// Keyboard and mouse. Looking is local, so it never waits for the program.
import * as THREE from './three.module.js';
import { camera, renderer, rig } from './stage.js';

const EYE_METRES = 1.62;
const RADIANS_PER_PIXEL = 0.0022;
const RADIANS_PER_SECOND = 1.8;

const canvas = renderer.domElement;
const held = new Set();
let pitch = -0.08;

const axis = (plus, minus) => held.has(plus) - held.has(minus);

export function turn(left, up) {
  rig.rotation.y += left;
  pitch = THREE.MathUtils.clamp(pitch + up, -1.5, 1.5);
}

// Whether the focused control needs a key for itself.
function isForControl({ target, code }) {
  if (target.matches('input')) return code !== 'Escape' || !target.closest('.dialog');
  if (target.matches('select')) return code !== 'Escape';
  return target.matches('button, .dialog *') && ['Enter', 'Space'].includes(code);
}

// Calls changed when the held keys change, and an entry of commands for a key press or click.
export function listen(commands, changed) {
  const { dig, use, take, drop, select, step, chat, crafting, help, open, strike, mend, players, close, actions, components } = commands;
  const keys = {
    KeyX: dig, KeyC: use, KeyE: take, KeyQ: drop, KeyR: open, KeyG: strike, KeyM: mend, Enter: chat, KeyI: crafting, KeyP: players, KeyH: help, Escape: close,
    KeyT: actions, KeyV: components, KeyB: () => step(1), KeyN: commands.microphone,
  };
  const release = () => {
    held.clear();
    changed();
  };
  addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || isForControl(event)) return;
    held.add(event.code);
    changed();
    if (keys[event.code]) event.preventDefault();
    if (/^Digit[1-9]$/.test(event.code)) select(event.code.at(-1) - 1);
    else keys[event.code]?.();
  });
  addEventListener('keyup', event => held.delete(event.code) && changed());
  addEventListener('blur', release);
  addEventListener('mousemove', event => document.pointerLockElement && turn(-event.movementX * RADIANS_PER_PIXEL, -event.movementY * RADIANS_PER_PIXEL));
  canvas.addEventListener('wheel', event => step(Math.sign(event.deltaY)), { passive: true });
  canvas.addEventListener('contextmenu', event => event.preventDefault());
  canvas.addEventListener('mousedown', event => {
    if (document.pointerLockElement) [dig, take, use][event.button]?.();
    else canvas.requestPointerLock();
  });
}

export function readKeyboard(seconds) {
  turn(axis('ArrowLeft', 'ArrowRight') * RADIANS_PER_SECOND * seconds, axis('ArrowUp', 'ArrowDown') * RADIANS_PER_SECOND * seconds);
  camera.position.set(0, EYE_METRES, 0);
  camera.rotation.set(pitch, 0, 0);

  const hand = side => ({ position: new THREE.Vector3(0.25 * side, 1.1 + 0.2 * pitch, -0.35), quaternion: camera.quaternion });
  return {
    right: axis('KeyD', 'KeyA'),
    forward: axis('KeyW', 'KeyS'),
    jump: held.has('Space'),
    run: held.has('ShiftLeft') || held.has('ShiftRight'),
    fly: held.has('KeyF'),
    leftHand: hand(-1),
    rightHand: hand(1),
    aim: camera,
  };
}
