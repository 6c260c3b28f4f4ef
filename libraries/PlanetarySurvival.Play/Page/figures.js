// Other players, creatures, item drops and structures.
import * as THREE from './three.module.js';
import { showCrowd } from './crowd.js';
import { look } from './hooks.js';
import { isLow } from './quality.js';
import { BALL, BOX, DARK, GREY, LIMB, WHITE, part, place, stretch, suitOf } from './shapes.js';
import { camera, horizon, renderer, scene } from './stage.js';
import { colourOfMaterial } from './terrain.js';

const NAME_METRES = 25;

// The size of a name's letters in CSS pixels. At half resolution they need more to stay legible.
const [NAME_PIXELS, FONT_PIXELS] = [isLow ? 20 : 15, 22];

export const colourOfItem = item => colourOfMaterial(item) ?? `hsl(${(item * 67 + 41) % 360}, 55%, 40%)`;
const colourOfType = name => `hsl(${[...name].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)) % 360, 0)}, 55%, 55%)`;

export function createHand() {
  const hand = new THREE.Group();
  part(hand, BALL, GREY, [0.06, 0.065, 0.08]);
  return hand;
}

class Avatar extends THREE.Group {
  constructor({ id }) {
    super();
    const suit = suitOf(parseInt(id.slice(-4), 16));
    Object.assign(this, { body: new THREE.Group(), head: new THREE.Group(), hands: [createHand(), createHand()], stride: 0, swing: 0 });
    this.add(this.body, this.head, ...this.hands);
    this.torso = part(this, LIMB, suit, [0.2, 1, 0.19]);
    this.arms = this.hands.map(() => part(this, LIMB, WHITE, [0.055, 1, 0.055]));
    this.shoulders = this.hands.map(() => part(this, BALL, suit, [0.09, 0.09, 0.09]));
    this.boots = this.hands.map(() => part(this.body, BALL, GREY, [0.1, 0.1, 0.16]));
    this.legs = this.hands.map(() => part(this, LIMB, WHITE, [0.09, 1, 0.09]));
    this.pack = part(this.body, BOX, WHITE, [0.16, 0.22, 0.08], [0, 0, 0.24]);
    part(this.pack, BOX, GREY, [0.6, 0.28, 0.3], [0, 0.15, -5.4]); // the chest panel
    part(this.head, BALL, WHITE, [0.17, 0.18, 0.18], [0, 0, 0.04]);
    part(this.head, BALL, DARK, [0.135, 0.1, 0.12], [0, 0, -0.04]);
  }

  show({ name, body, head, left, right }) {
    const before = this.body.position.clone();
    place(this.body, body);
    place(this.head, head);

    // Only the head and the hands are tracked. The rest hangs between them, and the legs swing with the distance walked.
    const metres = Math.min(before.distanceTo(this.body.position), 0.4);
    this.stride += 3 * metres;
    this.swing += ((metres > 0.005 ? 0.35 : 0) - this.swing) * 0.2;
    const at = (x, y, z) => this.body.localToWorld(new THREE.Vector3(x, y, z));
    const eyes = this.body.worldToLocal(this.head.position.clone());
    stretch(this.torso, at(0, eyes.y * 0.47, 0), at(eyes.x, eyes.y - 0.16, eyes.z + 0.06));
    this.pack.position.set(eyes.x, eyes.y - 0.48, eyes.z / 2 + 0.26);
    [left, right].forEach((hand, i) => {
      const side = 2 * i - 1;
      place(this.hands[i], hand);
      this.shoulders[i].position.copy(at(eyes.x + 0.22 * side, eyes.y - 0.29, eyes.z + 0.06));
      this.boots[i].position.set(0.12 * side, 0.07, side * this.swing * Math.sin(this.stride) - 0.03);
      stretch(this.arms[i], this.shoulders[i].position, this.hands[i].position);
      stretch(this.legs[i], at(0.1 * side, eyes.y * 0.58, 0), at(...this.boots[i].position));
    });

    if (name && !this.label) this.add(this.label = createLabel(name));
    this.label?.position.copy(at(eyes.x, eyes.y + 0.25, eyes.z));
    if (this.label) showLabel(this.label, this.body.position);
  }
}

function release({ label }) {
  label?.material.map.dispose();
  label?.material.dispose();
}

function createLabel(name) {
  const canvas = Object.assign(document.createElement('canvas'), { width: 512, height: 32 });
  const font = `600 ${FONT_PIXELS}px system-ui, sans-serif`;
  const pen = Object.assign(canvas.getContext('2d'), { font, textAlign: 'center', lineWidth: 5, lineJoin: 'round' });
  Object.assign(pen, { strokeStyle: '#10161f', fillStyle: '#fff' }).strokeText(name, 256, 23, 500);
  pen.fillText(name, 256, 23, 500);
  const map = Object.assign(new THREE.CanvasTexture(canvas), { colorSpace: THREE.SRGBColorSpace, minFilter: THREE.LinearFilter });
  const label = new THREE.Sprite(new THREE.SpriteMaterial({ map, sizeAttenuation: false, toneMapped: false, depthWrite: false }));
  label.center.set(0.5, 0);
  return Object.assign(label, { name, renderOrder: 1 });
}

// A label has the same size on the screen at any distance and in any window.
function showLabel(label, place) {
  const { width, height } = label.material.map.image;
  const perPixel = renderer.xr.isPresenting ? 1 / 800 : 2 * Math.tan(THREE.MathUtils.degToRad(camera.fov / 2)) / innerHeight;
  label.scale.set(width, height, 1).multiplyScalar(perPixel * NAME_PIXELS / FONT_PIXELS);
  label.visible = place.distanceTo(horizon.position) < NAME_METRES;
}

class Body extends THREE.Group {
  constructor({ item, shape, type }, content) {
    super();
    const structure = content.structures[item];
    const colour = type ? colourOfType(type) : colourOfItem(item);
    if (type) this.add(this.label = createLabel(type).translateY(shape.halfY + 0.05));
    for (const { shape: { kind, halfX: x, halfY: y, halfZ: z }, middle } of structure?.parts ?? [{ shape }])
      part(this, kind === 'Sphere' ? BALL : BOX, colour, [x, y, z], middle);
    if (!structure) return;

    const { halfX: x, halfY: y, halfZ: z } = shape;
    part(this, BOX, WHITE, [x + 0.03, 0.04, z + 0.03], [0, y, 0]);
    for (const corner of [[x, 0, z], [x, 0, -z], [-x, 0, z], [-x, 0, -z]]) part(this, BOX, DARK, [0.025, y, 0.025], corner);
  }

  show(body) {
    place(this, body.centre);
    if (this.label) showLabel(this.label, this.position);
    look.animate?.(this, body);
  }
}

export const [avatars, bodies] = [new Map(), new Map()];

export function showFigures(world, content) {
  showCrowd(world.crowd);
  for (const [shown, seen, Figure] of [[avatars, world.others, Avatar], [bodies, world.bodies, Body]]) {
    const ids = new Set(seen.map(one => one.id));
    for (const [id, figure] of shown) {
      if (ids.has(id)) continue;
      release(figure.removeFromParent());
      shown.delete(id);
    }

    for (const one of seen) {
      const create = () => (Figure === Body && look.figureOf?.(one)) || new Figure(one, content);
      if (!shown.has(one.id)) scene.add(shown.set(one.id, create()).get(one.id));
      shown.get(one.id).show(one);
    }
  }
}
