// The survival game's look: the player's health and oxygen, notices of death, crawlers, doors and outcrops.
import * as THREE from './three.module.js';
import { $, addLine, element, write } from './hud.js';
import { perform } from './rules.js';
import { BALL, BOX, LIMB, part, place, stretch } from './shapes.js';

// Health.Full and Breath.Seconds of the game.
const [HEALTH_MAX, OXYGEN_MAX] = [100, 30];
const CAUSES = { Drowning: 'You drowned', Fall: 'You fell to your death', Bite: 'A crawler killed you' };
const REFUSALS = {
  'Quarry Nothing': 'this outcrop is spent; find another, or wait until its ore has grown back',
  'Quarry Impossible': 'that is no outcrop; aim at a rock with ore',
  'Attack Impossible': 'only creatures can be attacked; aim at a crawler',
  'Heal Nothing': 'you are not hurt; keep the bandage for later',
  'Heal NotCarried': 'you have no bandage; craft one from soil (I)',
  'UseDoor Impossible': 'that is no door; aim at one',
  'UseDoor NotOwner': 'you have no key; ask its builder to add you as a friend (P)',
};
const [SHELL, LEG, EYE] = ['#5b2a33', '#241a1e', '#ffb43b'];
const ORES = { Iron: '#b5562b', Copper: '#2fb597', Coal: '#17171a' };

let before;

$('view').after(element('div', { id: 'pain' }));
$('vitals').hidden = true;
$('vitals').prepend(element('progress', { id: 'health', ariaLabel: 'Health' }));
$('vitals').append(element('progress', { id: 'oxygen', ariaLabel: 'Oxygen' }));
$('help-dig').append(', attack, quarry, open a door');
$('help-use').append(', heal, lock a door');

const healthOf = ({ components }) => components?.Health && HEALTH_MAX - components.Health.Damage;
const doorOf = body => body?.components?.Door?.State;
const oreOf = body => (body.components?.Outcrop?.IsSpent === 'true' ? 'Spent' : body.components?.Outcrop?.Ore);

/** @type {import('./hooks.js').Look} */
export default {
  showsComponents: false,
  begin: () => (before = undefined),
  show: showVitals,
  figureOf: ({ type }) => type === 'crawler' && new Crawler(),
  animate: (figure, body) => (oreOf(body) ? showOre : swingDoor)(figure, body),
  notesOf: body => [healthOf(body), (doorOf(body) ?? oreOf(body))?.toLowerCase()],
  explain: (action, refusal) => REFUSALS[`${action} ${refusal}`],
  command(command, aimed, selected) {
    const door = doorOf(aimed);
    const turn = (state, label) => perform('UseDoor', aimed, { State: door === state ? 'Closed' : state }, label);
    if (command === 'use') return door ? turn('Locked', 'Lock') : selected?.name === 'bandage' && perform('Heal');
    return aimed?.type ? perform(aimed.type === 'outcrop' ? 'Quarry' : 'Attack', aimed) : command === 'dig' && door && turn('Open', 'Door');
  },
};

function showVitals(world) {
  $('vitals').hidden = !world.components;
  if (!world.components) return write('condition', '');

  const { Breath, Deaths } = world.components;
  const [health, oxygen, deaths] = [healthOf(world), OXYGEN_MAX - Breath.SecondsUsed, +Deaths.Count];
  Object.assign($('health'), { max: HEALTH_MAX, value: health });
  Object.assign($('oxygen'), { max: OXYGEN_MAX, value: oxygen, hidden: oxygen === OXYGEN_MAX });
  write('condition', `Health ${health}${oxygen < OXYGEN_MAX ? `, oxygen ${oxygen} s` : ''}`);

  const hasDied = deaths > before?.deaths;
  if (hasDied) addLine(`${CAUSES[Deaths.LastCause] ?? 'You died'}. What you carried lies there.`);
  if (hasDied || health < before?.health) $('pain').animate({ opacity: [1, 0] }, hasDied ? 2500 : 600);
  before = { health, deaths };
}

// A grey rock takes the standard shape's place. The ore stands out of it until it is quarried.
function showOre(figure, body) {
  if (!figure.ore) {
    figure.children.findLast(child => child.isMesh).visible = false;
    part(figure, BALL, '#77736c', [0.55, 0.45, 0.5]);
    const colour = ORES[body.components.Outcrop.Ore];
    figure.ore = [0, 1.3, 2.5, 3.8, 5].map(turn =>
      part(figure, BOX, colour, [0.12, 0.16, 0.1], [Math.cos(turn) / 3, 0.3, Math.sin(turn) / 3]).rotateY(-turn).rotateZ(-0.6));
  }

  for (const lump of figure.ore) lump.visible = oreOf(body) !== 'Spent';
}

// The first part is the leaf, which swings around its left post and carries the lock.
function swingDoor(figure, body) {
  const [door, leaf] = [doorOf(body), figure.children[0]];
  if (!door) return;

  figure.locks ??= ['#58c77a', '#e5484d'].map(colour => part(leaf, BALL, colour, [0.1, 0.055, 2], [0.75, 0, 0]));
  figure.locks.forEach((lock, i) => (lock.visible = (door === 'Locked') === (i === 1)));
  leaf.rotation.y += ((door === 'Open' ? Math.PI / 2 : 0) - leaf.rotation.y) * 0.25;
  leaf.position.set(body.shape.halfX * (Math.cos(leaf.rotation.y) - 1), 0, -body.shape.halfX * Math.sin(leaf.rotation.y));
}

// Its origin is 0.9 m above the ground, and it looks along -z.
class Crawler extends THREE.Group {
  constructor() {
    super();
    part(this, BALL, SHELL, [0.42, 0.36, 0.55], [0, 0.15, 0.3]);
    part(this, BALL, SHELL, [0.27, 0.24, 0.3], [0, 0.3, -0.35]);
    for (const side of [-1, 1]) part(this, BALL, EYE, [0.06, 0.06, 0.06], [0.11 * side, 0.38, -0.6]);
    this.legs = [0, 1, 2, 3, 4, 5].map(() => [0, 1].map(() => part(this, LIMB, LEG, [0.04, 1, 0.04])));
    this.bar = part(this, BOX, '#e5484d', [0.4, 0.025, 0.025], [0, 0.85, 0]);
    this.stride = 0;
  }

  show(body) {
    const from = this.position.clone();
    place(this, body.centre);
    this.health = healthOf(body) ?? HEALTH_MAX;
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
