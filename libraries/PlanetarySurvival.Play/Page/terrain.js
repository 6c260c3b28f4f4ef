// The SDK's terrain meshes, coloured by material, with the region borders painted on the ground.
import * as THREE from './three.module.js';
import { borderGlsl, borderUniforms } from './borders.js';
import { grassGlsl, plantGrass } from './grass.js';
import { isLow } from './quality.js';
import { scene, shared, sharedGlsl } from './stage.js';

const palette = Array.from({ length: 16 }, () => new THREE.Color('grey'));

export const colourOfMaterial = number => palette[number]?.getStyle();

export function takeColours(colours) {
  for (const [number, colour] of Object.entries(colours)) palette[number].setHex(colour);
}

const HEADER_BYTES = 24;
const VERTEX_BYTES = 12;

export const ground = new THREE.Group();
scene.add(ground);

const material = new THREE.MeshLambertMaterial({ shadowSide: THREE.BackSide });
material.onBeforeCompile = shader => {
  const varyings = 'varying vec3 place, outward, bare; varying float fertile;';
  Object.assign(shader.uniforms, shared, borderUniforms, { palette: { value: palette } });
  shader.vertexShader = `${varyings} attribute vec2 kind; uniform vec3 palette[16];\n${shader.vertexShader}`.replace('#include <fog_vertex>', `
    #include <fog_vertex>
    place = (modelMatrix * vec4(position, 1)).xyz;
    outward = mat3(modelMatrix) * normal;
    bare = palette[int(kind.x)];
    fertile = float(kind == vec2(2, 0));`);
  shader.fragmentShader = `${varyings} ${sharedGlsl} ${grassGlsl} ${borderGlsl}\n${shader.fragmentShader}`.replace('#include <color_fragment>', `
    float metres = length(vViewPosition), patches = layers(place * .05), clumps = layers(place * .8), grain = layers(place * 9.);
    float flatness = dot(normalize(outward), normalize(place - centre));
    float grows = smoothstep(.66, .8, flatness + .2 * (clumps - .5)) * smoothstep(.35, .65, fertile + .6 * (clumps + grain - 1.));
    diffuseColor.rgb = mix(bare * (.75 + .5 * patches), grassAt(place), grows)
      * (1. + .55 * (clumps - .5) / (1. + metres * .006) + .8 * (grain - .5) / (1. + metres * .08))
      * (.55 + .45 * smoothstep(0., 1.2, distance(place, centre) - water));
    vec4 border = borderAt(place, metres);
    diffuseColor.rgb *= 1. - border.a;
    totalEmissiveRadiance += border.rgb * border.a;`);
};

// The layout is that of MeshMessage.cs.
export function addMesh(bytes) {
  const [id, scale, count] = new Int32Array(bytes, 0, 3);
  const attribute = (Type, size, offset, normalised) => {
    const numbers = new Type(bytes, HEADER_BYTES, count * VERTEX_BYTES / Type.BYTES_PER_ELEMENT);
    return new THREE.InterleavedBufferAttribute(new THREE.InterleavedBuffer(numbers, VERTEX_BYTES / Type.BYTES_PER_ELEMENT), size, offset, normalised);
  };
  const geometry = new THREE.BufferGeometry()
    .setAttribute('position', attribute(Int16Array, 3, 0, true))
    .setAttribute('kind', attribute(Uint8Array, 2, 6, false))
    .setAttribute('normal', attribute(Int8Array, 3, 8, true))
    .setIndex(new THREE.BufferAttribute(new Uint32Array(bytes, HEADER_BYTES + count * VERTEX_BYTES), 1));

  const mesh = Object.assign(new THREE.Mesh(geometry, material), { name: id, castShadow: scale === 1, receiveShadow: true });
  mesh.position.fromArray(new Float32Array(bytes, 12, 3));
  mesh.scale.set(1, 1, -1).multiplyScalar(scale * 32767 / 1024);
  ground.add(mesh);
  if (scale === 1 && !isLow) plantGrass(mesh);
}

export function removeMesh(id) {
  ground.getObjectByName(id).removeFromParent().traverse(part => part.geometry?.dispose());
}

export function shiftMeshes(shift) {
  for (const mesh of ground.children) mesh.position.add(new THREE.Vector3(...shift));
}

export function clearMeshes() {
  for (const mesh of [...ground.children]) removeMesh(mesh.name);
}
