// The mesh overlay: a map of the regions, the current server, the nearest other one, and each change of server.
import * as THREE from './three.module.js';
import { updateBorders } from './borders.js';
import { colourOf } from './colours.js';
import { crowd } from './crowd.js';
import { $, element, write } from './hud.js';
import { camera, horizon, shared } from './stage.js';

const CHANGES_MAX = 4;
const PIXELS_PER_METRE = 2.6;

export function showOverlay({ server, roundTrip, world }) {
  const { regions, vertical, problem } = updateBorders(world.region);
  write('server', server || 'no server');
  $('server').style.color = colourOf(server);
  write('latency', server && `${Math.round(roundTrip)} ms`);
  write('region', `region ${world.region}`);
  write('nearby', `${world.others.length + crowd.length} nearby`);

  const right = new THREE.Vector3(1, 0, 0).transformDirection(camera.matrixWorld).projectOnPlane(shared.up.value).normalize();
  const ahead = shared.up.value.clone().cross(right);
  const onMap = way => [way.dot(right) * PIXELS_PER_METRE, -way.dot(ahead) * PIXELS_PER_METRE];

  const next = regions.find(({ id, owner }) => owner && owner !== server && id !== world.region);
  write('border', problem ?? (next ? `${Math.round(next.way.length())} m to ${next.owner}` : 'no other server nearby'));
  $('arrow').hidden = !next;

  // The transfer comes a little after the border. Until then the arrow keeps its direction.
  if (next?.way.lengthSq() > 0)
    Object.assign($('arrow').style, { rotate: `${Math.atan2(next.way.dot(right), next.way.dot(ahead))}rad`, color: colourOf(next.owner) });
  drawMap(regions, vertical, world.others, onMap);
}

function drawMap(regions, vertical, others, onMap) {
  const [map, feet] = [$('map'), horizon.position];
  const pen = map.getContext('2d');
  const fill = (colour, points) => {
    pen.beginPath();
    for (const point of points) pen.lineTo(...point);
    pen.closePath();
    Object.assign(pen, { fillStyle: colour, strokeStyle: '#10161f', lineWidth: 3 }).stroke();
    pen.fill();
  };
  pen.reset();
  pen.translate(map.width / 2, map.height / 2);

  pen.globalAlpha = 0.6;
  for (const { owner, middle, edge } of regions) {
    const corner = (a, b) => new THREE.Vector3(...[a, b].toSpliced(vertical, 0, 0)).multiplyScalar(edge / 2).add(middle).sub(feet).setComponent(vertical, 0);
    fill(colourOf(owner), [corner(-1, -1), corner(1, -1), corner(1, 1), corner(-1, 1)].map(onMap));
  }

  pen.globalAlpha = 1;
  pen.fillStyle = '#fff';
  for (const player of crowd) pen.fillRect(...onMap(new THREE.Vector3().fromArray(player).sub(feet)), 2, 2);
  for (const [x, y] of others.map(({ body }) => onMap(new THREE.Vector3(...body).sub(feet))))
    fill('#fff', [[x - 4, y], [x, y - 4], [x + 4, y], [x, y + 4]]);
  fill('#fff', [[0, -14], [10, 10], [0, 4], [-10, 10]]);
}

export function showChange({ number, kind, from, to, gapMilliseconds }) {
  const item = element('li', { id: `change-${number}`, className: kind },
    `${kind}, ${Math.round(gapMilliseconds)} ms gap`, element('small', {}, `${from} → ${to}`));
  if ($(item.id)) $(item.id).replaceWith(item);
  else $('changes').prepend(item);
  $('changes').children[CHANGES_MAX]?.remove();
}
