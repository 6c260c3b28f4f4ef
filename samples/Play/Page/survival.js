// The survival game: the player's health and oxygen, notices of death, and crawlers.
import * as THREE from './three.module.js';
import { $, addLine, write } from './hud.js';
import { BALL, BOX, LIMB, part, place, stretch } from './shapes.js';

const HEALTH_MAX = 100;
const CAUSES = { Drowning: 'You drowned', Fall: 'You fell to your death', Bite: 'A crawler killed you' };
const [SHELL, LEG, EYE] = ['#5b2a33', '#241a1e', '#ffb43b'];

let before;

export const forgetVitals = () => (before = undefined);

export function showVitals({ vitals }) {
  $('vitals').hidden = !vitals;
  if (!vitals) return write('condition', '');

  const { health, oxygen, oxygenMax, deaths } = vitals;
  Object.assign($('health'), { max: HEALTH_MAX, value: health });
  Object.assign($('oxygen'), { max: oxygenMax, value: oxygen, hidden: oxygen === oxygenMax });
  write('condition', `Health ${health}${oxygen < oxygenMax ? `, oxygen ${oxygen} s` : ''}`);

  const hasDied = deaths.count > before?.deaths.count;
  if (hasDied) addLine(`${CAUSES[deaths.lastCause] ?? 'You died'}. What you carried lies there.`);
  if (hasDied || health < before?.health) $('pain').animate({ opacity: [1, 0] }, hasDied ? 2500 : 600);
  before = vitals;
}

// Its origin is 0.9 m above the ground, and it looks along -z.
export class Crawler extends THREE.Group {
  constructor() {
    super();
    part(this, BALL, SHELL, [0.42, 0.36, 0.55], [0, 0.15, 0.3]);
    part(this, BALL, SHELL, [0.27, 0.24, 0.3], [0, 0.3, -0.35]);
    for (const side of [-1, 1]) part(this, BALL, EYE, [0.06, 0.06, 0.06], [0.11 * side, 0.38, -0.6]);
    this.legs = [0, 1, 2, 3, 4, 5].map(() => [0, 1].map(() => part(this, LIMB, LEG, [0.04, 1, 0.04])));
    this.bar = part(this, BOX, '#e5484d', [0.4, 0.025, 0.025], [0, 0.85, 0]);
    this.stride = 0;
  }

  show({ centre, health }) {
    const from = this.position.clone();
    place(this, centre);
    this.health = health ?? HEALTH_MAX;
    this.bar.visible = this.health < HEALTH_MAX;
    this.bar.scale.x = 0.4 * this.health / HEALTH_MAX;

    // Three legs swing forward while the other three carry it.
    this.stride += 5 * Math.min(from.distanceTo(this.position), 0.4);
    this.legs.forEach(([thigh, shin], i) => {
      const [side, along] = [2 * (i % 2) - 1, Math.floor(i / 2) - 1];
      const swing = 0.2 * side * (along ? 1 : -1) * Math.sin(this.stride);
      const knee = new THREE.Vector3(0.7 * side, 0.4, 0.5 * along + swing / 2);
      stretch(thigh, new THREE.Vector3(0.2 * side, 0.1, 0.2 * along), knee);
      stretch(shin, knee, new THREE.Vector3(0.9 * side, -0.9, 0.75 * along + swing));
    });
  }
}
