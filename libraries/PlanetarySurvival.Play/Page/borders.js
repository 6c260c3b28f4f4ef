// The regions near the player: their borders in the scene, and the way to the nearest other server.
import * as THREE from './three.module.js';
import { colourOf } from './colours.js';
import { horizon, scene, shared } from './stage.js';

const REGIONS_MAX = 8;
const POLL_MILLISECONDS = 1000;

let mesh = { regions: [] };
(async function poll() {
  mesh = await fetch('mesh').then(answer => answer.json()).catch(problem => ({ problem: problem.message }));
  setTimeout(poll, POLL_MILLISECONDS);
})();

export const borderUniforms = {
  cubes: { value: Array.from({ length: REGIONS_MAX }, () => new THREE.Vector4()) }, // centre and half edge
  owners: { value: Array.from({ length: REGIONS_MAX }, () => new THREE.Color()) },
};

// Each region paints its own side of a border. The distance is measured along the surface, because the ground may cut a face at a flat angle.
export const borderGlsl = `
  uniform vec4 cubes[${REGIONS_MAX}];
  uniform vec3 owners[${REGIONS_MAX}];
  vec4 borderAt(vec3 place, float metres) {
    vec3 dx = dFdx(place), dy = dFdy(place), normal = normalize(cross(dx, dy)), slope = sqrt(max(1. - normal * normal, 1e-3));
    vec3 pixel = (abs(dx) + abs(dy)) / slope + 1e-4;
    for (int i = 0; i < ${REGIONS_MAX}; i++) {
      vec3 inside = (cubes[i].w - abs(place - cubes[i].xyz)) / slope;
      if (min(inside.x, min(inside.y, inside.z)) < 0.) continue;
      vec3 line = clamp((.07 + .006 * min(metres, 30.) - inside) / pixel + .7, 0., 1.) * .85 + .07 * exp(-inside * 2.5);
      return vec4(owners[i], max(line.x, max(line.y, line.z)) * (1. - smoothstep(60., 300., metres)));
    }
    return vec4(0);
  }`;

// A grid shows on the upright faces of the player's region when they are near, in the colour of the server behind them.
const walls = new THREE.Mesh(new THREE.BoxGeometry(2, 2, 2), new THREE.ShaderMaterial({
  side: THREE.BackSide,
  transparent: true,
  depthWrite: false,
  uniforms: { ...borderUniforms, up: shared.up },
  vertexShader: `
    varying vec3 place, outward;
    void main() {
      place = (modelMatrix * vec4(position, 1)).xyz;
      outward = normal;
      gl_Position = projectionMatrix * viewMatrix * vec4(place, 1);
    }`,
  fragmentShader: `${borderGlsl}
    uniform vec3 up;
    varying vec3 place, outward;
    void main() {
      vec3 way = place - cameraPosition, lines = (1. - smoothstep(0., 1.2, abs(fract(place) - .5) / (fwidth(place) + .004))) * (1. - abs(outward));
      float fade = (1. - smoothstep(-2., 4., dot(way, up))) * (1. - smoothstep(4., 30., length(way))) * step(abs(dot(outward, up)), .8);
      vec3 behind = place + outward;
      gl_FragColor = vec4(0);
      for (int i = 0; i < ${REGIONS_MAX}; i++)
        if (all(lessThan(abs(behind - cubes[i].xyz), vec3(cubes[i].w))))
          gl_FragColor = vec4(owners[i], fade * (.03 + .28 * max(lines.x, max(lines.y, lines.z)) / (1. + length(way) * .03)));
      #include <colorspace_fragment>
    }`,
}));
scene.add(walls);

function cubeOf(id) {
  const [level, x, y, z] = id.split(/[:,]/).map(Number);
  const edge = 2000 >> level;
  const middle = new THREE.Vector3(x + 0.5, y + 0.5, -z - 0.5).multiplyScalar(edge).add(shared.centre.value);
  return { middle, edge, box: new THREE.Box3().setFromCenterAndSize(middle, new THREE.Vector3(edge, edge, edge)) };
}

// Returns the regions at the player's height, nearest first, each with the way to it.
export function updateBorders(ownRegion) {
  const feet = horizon.position;
  const regions = (mesh.regions ?? [])
    .map(({ id, owner }) => ({ id, owner, ...cubeOf(id) }))
    .map(region => ({ ...region, way: region.box.clampPoint(feet, new THREE.Vector3()).sub(feet) }))
    .sort((a, b) => a.way.lengthSq() - b.way.lengthSq());

  borderUniforms.cubes.value.forEach((cube, i) => (regions[i] ? cube.set(...regions[i].middle, regions[i].edge / 2) : cube.setScalar(0)));
  borderUniforms.owners.value.forEach((colour, i) => colour.set(colourOf(regions[i]?.owner)));
  const own = cubeOf(ownRegion);
  walls.position.copy(own.middle);
  walls.scale.setScalar(own.edge / 2);

  const up = shared.up.value.toArray().map(Math.abs);
  const vertical = up.indexOf(Math.max(...up));
  return { problem: mesh.problem, vertical, regions: regions.filter(region => region.way.getComponent(vertical) === 0) };
}
