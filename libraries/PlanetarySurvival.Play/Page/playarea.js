// The rig is the play area. The SDK walks the body after the head, and says where in the play area the feet are.
import * as THREE from './three.module.js';
import { camera, renderer, rig } from './stage.js';

/** How often the headset was recentred. */
export let recentres = 0;

/** Where the head was last drawn from the feet, and where it looked. */
const view = { place: new THREE.Vector3(), yaw: 0 };
let wasReset = false;

renderer.xr.addEventListener('sessionstart', () => renderer.xr.getReferenceSpace()?.addEventListener('reset', () => (wasReset = true)));

/**
 * Places the rig for this frame's pose of the head.
 * @param {{ feetInPlayArea: number[], recentres: number } | undefined} world The newest frame's.
 */
export function placePlayArea(world) {
  // three.js would move the camera only when it draws.
  if (renderer.xr.isPresenting) renderer.xr.updateCamera(camera);
  const headYaw = new THREE.Euler().setFromQuaternion(camera.quaternion, 'YXZ').y;
  if (wasReset) {
    recentres++;
    rig.rotation.y = view.yaw - headYaw;
  }
  wasReset = false;

  // The frames that are still on their way were made for the former centre.
  const head = camera.position.clone().setY(0).applyQuaternion(rig.quaternion);
  if (world?.recentres === recentres) rig.position.fromArray(world.feetInPlayArea).applyQuaternion(rig.quaternion).negate();
  else rig.position.subVectors(view.place, head);
  view.place.addVectors(rig.position, head);
  view.yaw = rig.rotation.y + headYaw;
}
