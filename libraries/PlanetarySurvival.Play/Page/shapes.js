// The geometry that figures are made of.
import * as THREE from './three.module.js';
import { isLow } from './quality.js';

export const BALL = isLow ? new THREE.SphereGeometry(1, 8, 6) : new THREE.SphereGeometry(1, 20, 14);
export const LIMB = (isLow ? new THREE.CapsuleGeometry(1, 4, 2, 6) : new THREE.CapsuleGeometry(1, 4, 5, 12)).scale(1, 1 / 6, 1);
export const BOX = new THREE.BoxGeometry(2, 2, 2);
const Y = new THREE.Vector3(0, 1, 0);

export const [WHITE, GREY, DARK] = ['#c9cdd2', '#4a5262', '#171c26'];
export const suitOf = number => `hsl(${number * 47 % 360}, 70%, 42%)`;

const paints = new Map();
const paint = colour => paints.get(colour) ?? paints.set(colour, new THREE.MeshPhongMaterial({ color: colour, shininess: 50 })).get(colour);

export function part(parent, geometry, colour, scale, position = [0, 0, 0]) {
  const mesh = Object.assign(new THREE.Mesh(geometry, paint(colour)), { castShadow: true, receiveShadow: true });
  mesh.scale.fromArray(scale);
  mesh.position.fromArray(position);
  parent.add(mesh);
  return mesh;
}

export function place(object, placement) {
  object.position.fromArray(placement);
  object.quaternion.fromArray(placement, 3);
}

export function stretch(limb, from, to) {
  const way = to.clone().sub(from);
  limb.position.lerpVectors(from, to, 0.5);
  limb.scale.y = way.length();
  limb.quaternion.setFromUnitVectors(Y, way.normalize());
}
