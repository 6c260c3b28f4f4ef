// The renderer, the lights, and the rig that keeps the camera upright on a round planet.
import * as THREE from './three.module.js';
import { isLow } from './quality.js';

export const renderer = new THREE.WebGLRenderer({ canvas: document.getElementById('view'), antialias: !isLow });
renderer.toneMapping = THREE.ACESFilmicToneMapping;
renderer.shadowMap.enabled = !isLow;
renderer.xr.enabled = true;

export const scene = new THREE.Scene();
export const camera = new THREE.PerspectiveCamera(65, 1, 0.12, 5000);

// The horizon stands at the player's feet, with y pointing away from the planet's centre. The rig turns within it.
export const horizon = new THREE.Group();
export const rig = new THREE.Group();
scene.add(horizon.add(rig.add(camera)));

const SHADOW_METRES = 45;
const SUN = new THREE.Vector3(-0.75, 0.5, 0.35).normalize();
const sun = new THREE.DirectionalLight(0xffeed6, 4.2);
const daylight = new THREE.HemisphereLight(0xa9c8ff, 0x8a8468, 1.7);
sun.castShadow = true;
sun.shadow.mapSize.set(2048, 2048);
sun.shadow.normalBias = 0.12;
Object.assign(sun.shadow.camera, { left: -SHADOW_METRES, right: SHADOW_METRES, top: SHADOW_METRES, bottom: -SHADOW_METRES, far: 300 });
sun.target.position.setScalar(1e9); // so that the first frame places the sun
scene.add(sun, sun.target, daylight);

const noise = new THREE.Data3DTexture(Uint8Array.from({ length: 32 ** 3 }, () => 255 * THREE.MathUtils.seededRandom()), 32, 32, 32);
const { RedFormat, LinearFilter, RepeatWrapping } = THREE;
Object.assign(noise, { format: RedFormat, minFilter: LinearFilter, magFilter: LinearFilter, needsUpdate: true });
noise.wrapS = noise.wrapT = noise.wrapR = RepeatWrapping;

// What all shaders know.
export const shared = {
  noiseMap: { value: noise },
  centre: { value: new THREE.Vector3() },
  up: { value: new THREE.Vector3(0, 1, 0) },
  sun: { value: SUN.clone() },
  water: { value: 0 },
  seconds: { value: 0 },
};
export const sharedGlsl = `
  uniform highp sampler3D noiseMap;
  uniform vec3 centre, up, sun;
  uniform float water, seconds;
  float noise(vec3 p) { vec3 f = fract(p); return textureLod(noiseMap, (floor(p) + f * f * (3. - 2. * f) + .5) / 32., 0.).r; }
  float layers(vec3 p) { return .54 * noise(p) + .3 * noise(p.yzx * 2.13 + 5.) + .16 * noise(p.zxy * 4.37 + 11.); }`;

export function standAt({ feet, centre, water }) {
  horizon.position.fromArray(feet);
  const up = horizon.position.clone().sub(shared.centre.value.fromArray(centre)).normalize();
  horizon.quaternion.premultiply(new THREE.Quaternion().setFromUnitVectors(shared.up.value, up)).normalize();
  daylight.position.copy(shared.up.value.set(0, 1, 0).applyQuaternion(horizon.quaternion));
  shared.water.value = water;

  // It is always afternoon where the player is. The sun moves in steps, because a gliding shadow map shimmers.
  if (sun.target.position.distanceTo(horizon.position) > 8) {
    shared.sun.value.copy(SUN).applyQuaternion(horizon.quaternion);
    sun.position.copy(sun.target.position.copy(horizon.position)).addScaledVector(shared.sun.value, 150);
  }
}

function resize() {
  if (renderer.xr.isPresenting) return;
  renderer.setPixelRatio(isLow ? 0.5 : Math.min(devicePixelRatio, 2));
  renderer.setSize(innerWidth, innerHeight, false);
  Object.assign(camera, { aspect: innerWidth / innerHeight, fov: 65 }).updateProjectionMatrix();
}

addEventListener('resize', resize);
renderer.xr.addEventListener('sessionend', resize);
resize();
