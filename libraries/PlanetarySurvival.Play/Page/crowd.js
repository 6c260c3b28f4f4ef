// The far tier of a crowd. Each body part is one instanced mesh, so any number of players takes four draw calls.
import * as THREE from './three.module.js';
import { DARK, WHITE, stretch, suitOf } from './shapes.js';
import { scene } from './stage.js';

const FLOATS = 17; // see CrowdMessage.cs
const LIMB = new THREE.CapsuleGeometry(1, 4, 1, 5).scale(1, 1 / 6, 1);
const BALL = new THREE.SphereGeometry(1, 6, 4);

class Instances {
  constructor(geometry, color) {
    this.geometry = geometry;
    this.material = new THREE.MeshPhongMaterial({ color, shininess: 50 });
  }

  // An instanced mesh cannot grow, so a larger one replaces it.
  begin(count) {
    if (!this.mesh || this.mesh.instanceMatrix.count < count) {
      this.mesh?.removeFromParent().dispose();
      this.mesh = Object.assign(new THREE.InstancedMesh(this.geometry, this.material, 2 * count + 1), { frustumCulled: false });
      scene.add(this.mesh);
    }
    this.mesh.count = 0;
    this.mesh.visible = count > 0;
    this.mesh.instanceMatrix.needsUpdate = true;
  }

  add(shape) {
    shape.updateMatrix();
    this.mesh.setMatrixAt(this.mesh.count++, shape.matrix);
  }
}

export const suits = new Instances(LIMB, '#fff');
const [limbs, helmets, visors] = [new Instances(LIMB, WHITE), new Instances(BALL, WHITE), new Instances(BALL, DARK)];
const [shape, turn, colours] = [new THREE.Object3D(), new THREE.Quaternion(), new Map()];
const [feet, head, from, to, up] = Array.from({ length: 5 }, () => new THREE.Vector3());

// The numbers of each player. They begin with the place of its feet.
export let crowd = [];

export function showCrowd(base64 = '') {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  const numbers = new Float32Array(bytes.buffer);
  crowd = Array.from({ length: numbers.length / FLOATS }, (_, i) => numbers.subarray(i * FLOATS, (i + 1) * FLOATS));

  for (const part of [suits, helmets, visors]) part.begin(crowd.length);
  limbs.begin(4 * crowd.length);
  crowd.forEach(draw);
  if (suits.mesh.instanceColor) suits.mesh.instanceColor.needsUpdate = true;
}

function draw(player) {
  feet.fromArray(player);
  turn.fromArray(player, 3);
  head.fromArray(player, 7);
  const eyes = up.set(0, 1, 0).applyQuaternion(turn).dot(to.subVectors(head, feet));
  const at = (point, x, y, z) => point.set(x, y, z).applyQuaternion(turn).add(feet);
  const limb = (part, radius) => {
    shape.scale.set(radius, 1, radius);
    stretch(shape, from, to);
    part.add(shape);
  };

  const suit = suitOf(player[16]);
  suits.mesh.setColorAt(suits.mesh.count, colours.get(suit) ?? colours.set(suit, new THREE.Color(suit)).get(suit));
  at(from, 0, eyes * 0.47, 0);
  at(to, 0, eyes - 0.16, 0.06);
  limb(suits, 0.2);

  // The stride follows from the place, so the legs swing only while the player moves.
  const stride = 0.3 * Math.sin(3 * (feet.x + feet.y + feet.z));
  for (const side of [-1, 1]) {
    at(from, 0.22 * side, eyes - 0.29, 0.06);
    to.fromArray(player, side < 0 ? 10 : 13);
    limb(limbs, 0.06);
    at(from, 0.1 * side, eyes * 0.58, 0);
    at(to, 0.12 * side, 0, side * stride);
    limb(limbs, 0.09);
  }

  const ball = (part, forward, radius) => {
    at(shape.position, 0, eyes, forward);
    shape.quaternion.copy(turn);
    shape.scale.setScalar(radius);
    part.add(shape);
  };
  ball(helmets, 0.04, 0.18);
  ball(visors, -0.05, 0.125);
}
