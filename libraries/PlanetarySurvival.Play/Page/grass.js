// Tufts of grass on flat, unedited soil near the player. They are decoration; the game knows nothing of them.
import * as THREE from './three.module.js';
import { shared, sharedGlsl } from './stage.js';

const VISIBLE_METRES = 22;
const TUFTS_PER_TRIANGLE = 4;
const BLADES = 5;
const SOIL = 2;

export const grassGlsl = `
  vec3 grassAt(vec3 place) { return mix(vec3(.04, .105, .018), vec3(.17, .205, .045), smoothstep(.2, .8, layers(place * .05))); }`;

// A vertex of a tuft is a blade's number, its side and its height; the shader makes the shape.
const tuft = Array.from({ length: BLADES }, (_, blade) => [blade, -1, 0, blade, 1, 0, blade, 0, 1]).flat();

const material = new THREE.MeshLambertMaterial({ side: THREE.DoubleSide });
material.onBeforeCompile = shader => {
  Object.assign(shader.uniforms, shared);
  shader.vertexShader = `${sharedGlsl} ${grassGlsl} attribute vec3 root; varying vec3 tint;\n${shader.vertexShader}`
    .replace('#include <beginnormal_vertex>', 'mat3 toLocal = inverse(mat3(modelMatrix)); vec3 objectNormal = toLocal * up;')
    .replace('#include <begin_vertex>', `
      vec3 place = (modelMatrix * vec4(root, 1)).xyz, luck = fract(root * 9173. + position.x * vec3(.618, .371, .793));
      vec3 lean = cross(up, luck - .5), across = normalize(cross(up, place - cameraPosition));
      float size = (.35 + layers(place * .5)) * (1. - smoothstep(8., ${VISIBLE_METRES}., distance(place, cameraPosition)));
      float wind = sin(seconds * 1.7 + place.x * .6 + place.z * .4), flower = step(.993, fract(luck.x * 37.));
      vec3 blade = lean * .22 + across * position.y * .011 + position.z * (up * (.13 + .17 * luck.y) + lean * .25 + across * .025 * wind);
      vec3 transformed = root + toLocal * blade * size;
      tint = mix(grassAt(place) * (.7 + position.z * (.5 + .8 * luck.z)), vec3(.9, .75, .3), flower * position.z);`);

  // Both sides are lit like the ground.
  shader.fragmentShader = `varying vec3 tint;\n${shader.fragmentShader}`
    .replace('#include <normal_fragment_maps>', 'normal = normalize(vNormal); diffuseColor.rgb = tint;');
};

export function plantGrass(mesh) {
  const { index, attributes: { position, normal, kind } } = mesh.geometry;
  const up = shared.up.value.clone().multiply(mesh.scale).normalize();
  const [point, roots] = [new THREE.Vector3(), []];
  const isFertile = i => kind.getX(i) === SOIL && kind.getY(i) === 0 && point.fromBufferAttribute(normal, i).dot(up) > 0.85;
  for (let i = 0; i < index.count; i += 3) {
    const corners = [0, 1, 2].map(corner => index.getX(i + corner));
    for (let count = corners.every(isFertile) ? TUFTS_PER_TRIANGLE : 0; count > 0; count--) {
      // Seeded by the corner, so that grass stays in place when the chunk is remeshed.
      const seed = (position.getX(corners[0]) + 3 * position.getZ(corners[0]) + 7 * position.getX(corners[1])) * 9973 * count + 1e6;
      const [a, b] = [seed % 1, seed * 7.3 % 1].sort((x, y) => x - y);
      THREE.Triangle.getInterpolatedAttribute(position, ...corners, { x: a, y: b - a, z: 1 - b }, point).toArray(roots, roots.length);
    }
  }

  const geometry = Object.assign(new THREE.InstancedBufferGeometry(), { instanceCount: roots.length / 3 })
    .setAttribute('position', new THREE.Float32BufferAttribute(tuft, 3))
    .setAttribute('normal', new THREE.Float32BufferAttribute(tuft, 3))
    .setAttribute('root', new THREE.InstancedBufferAttribute(new Float32Array(roots), 3));
  mesh.geometry.computeBoundingSphere();
  const { center, radius } = geometry.boundingSphere = mesh.geometry.boundingSphere;

  // The level of detail measures from its own position, which is therefore the middle of the mesh.
  const grass = Object.assign(new THREE.Mesh(geometry, material), { receiveShadow: true });
  const near = new THREE.LOD().addLevel(grass).addLevel(new THREE.Group(), VISIBLE_METRES + radius * mesh.scale.x);
  near.position.copy(center);
  grass.position.copy(center).negate();
  mesh.add(near);
}
