// The planet's surface as the real generator makes it, in tiles that get finer towards the camera, coloured by who owns it.
import {
  BufferAttribute, BufferGeometry, Color, Data3DTexture, GLSL3, Group, Mesh, NearestFilter, ShaderMaterial, Sphere, Vector3,
} from './three.module.js';

const FACES = 6;
const VERTICES = 35;
const LEVEL_MAX = 10;
const TILES_MAX = 800;
const ASKED_AT_ONCE = 4;
const EDGE_METRES = 2000;
const SMALLEST_METRES = 500;
const CELLS_MAX = 128;
const ZONES_MAX = 48;

// Soil is green from above, as in Play. The globe has no sunlight to brighten the others.
const SOIL = 2;
const colourOfGround = (material, { colours }) =>
  (material === SOIL ? new Color('#6f8f4e') : new Color(colours[material] ?? 'grey').multiplyScalar(1.3));

export class Ground {
  group = new Group();

  #tiles = new Map();
  #asked = 0;
  #wanted = [];

  constructor(planet) {
    this.planet = planet;
    this.colours = Array.from({ length: 16 }, (_, material) => colourOfGround(material, planet));
    this.index = new BufferAttribute(new Uint16Array(squares()), 1);
    this.material = makeMaterial(planet);
  }

  // The owners as a lattice of cells around all active regions, of the smallest size that fits.
  colour(regions, colourOf) {
    const cubes = regions.map(({ id, owner }) => {
      const [level, ...lowest] = id.split(/[:,]/).map(Number);
      const edge = EDGE_METRES >> level;
      return { level, edge, owner, lowest: lowest.map(number => number * edge) };
    });
    if (cubes.length === 0)
      return;

    const low = [0, 1, 2].map(axis => Math.min(...cubes.map(({ lowest }) => lowest[axis])));
    const high = [0, 1, 2].map(axis => Math.max(...cubes.map(({ lowest, edge }) => lowest[axis] + edge)));
    let cell = SMALLEST_METRES;
    while (Math.max(...high.map((metres, axis) => metres - low[axis])) / cell > CELLS_MAX)
      cell *= 2;

    const origin = low.map(metres => Math.floor(metres / cell) * cell);
    const size = high.map((metres, axis) => Math.ceil((metres - origin[axis]) / cell));
    const data = new Uint8Array(4 * size[0] * size[1] * size[2]);
    const tints = new Map();
    for (const { level, edge, owner, lowest } of cubes) {
      if (!tints.has(owner))
        tints.set(owner, new Color(colourOf(owner)).convertLinearToSRGB().toArray().map(part => Math.round(255 * part)));
      const first = lowest.map((metres, axis) => Math.floor((metres - origin[axis]) / cell));
      const cells = Math.max(1, edge / cell);
      for (let z = first[2]; z < first[2] + cells; z++) {
        for (let y = first[1]; y < first[1] + cells; y++) {
          for (let x = first[0]; x < first[0] + cells; x++)
            data.set([...tints.get(owner), 85 * (level + 1)], 4 * (x + size[0] * (y + size[1] * z)));
        }
      }
    }

    const texture = new Data3DTexture(data, ...size);
    texture.minFilter = texture.magFilter = NearestFilter;
    texture.needsUpdate = true;
    const { owners, origin: start, extent } = this.material.uniforms;
    owners.value?.dispose();
    owners.value = texture;
    start.value.set(...origin);
    extent.value.set(...size).multiplyScalar(cell);
  }

  // Hatches the ground inside the first of these boxes, as many as the shader takes.
  hatch(boxes) {
    const { zones, zoneCorners } = this.material.uniforms;
    zones.value = Math.min(boxes.length, ZONES_MAX);
    zoneCorners.value.set(boxes.slice(0, ZONES_MAX).flatMap(({ min, max }) => [...min, ...max]));
  }

  // Metres over the mean surface in a direction, as well as the finest tile there knows; water counts as ground.
  heightAt(direction) {
    let best = null;
    for (const tile of this.#tiles.values()) {
      if (tile.mesh?.visible && (!best || tile.level > best.level) && tile.middle.angleTo(direction) < tile.angle)
        best = tile;
    }

    if (!best)
      return 0;
    const { array } = best.mesh.geometry.attributes.position;
    let [height, nearest] = [0, -1];
    for (let i = 0; i < array.length; i += 3) {
      const length = Math.hypot(array[i], array[i + 1], array[i + 2]);
      const near = (array[i] * direction.x + array[i + 1] * direction.y + array[i + 2] * direction.z) / length;
      if (near > nearest)
        [height, nearest] = [length, near];
    }

    return Math.max(height, this.planet.waterMetres) - this.planet.radiusMetres;
  }

  // Where a ray first meets the ground or the water, as they are drawn.
  hit(caster) {
    const land = caster.intersectObjects(this.group.children.filter(mesh => mesh.visible))[0]?.point;
    const water = caster.ray.intersectSphere(new Sphere(new Vector3(), this.planet.waterMetres), new Vector3());
    const { origin } = caster.ray;
    return land && !(water?.distanceTo(origin) < land.distanceTo(origin)) ? land : water;
  }

  // Shows the tiles that are fine enough for this camera, or the next coarser ones until they are there.
  refine(camera) {
    // Light comes from the upper left, as on maps.
    this.material.uniforms.sun.value.set(-0.5, 0.5, 0.7).normalize().applyQuaternion(camera.quaternion);
    this.#wanted = [];
    for (const tile of this.#tiles.values()) {
      if (tile.mesh)
        tile.mesh.visible = false;
    }

    for (let face = 0; face < FACES; face++)
      this.#show(this.#tile(face, 0, 0, 0), camera);
    this.#wanted.sort((a, b) => a.level - b.level || a.metres - b.metres);
    this.#askForNext();
    this.#forget();
  }

  #askForNext() {
    while (this.#asked < ASKED_AT_ONCE && this.#wanted.length > 0)
      this.#ask(this.#wanted.shift());
  }

  #tile(face, level, x, y) {
    const key = `${face}/${level}/${x}/${y}`;
    let tile = this.#tiles.get(key);
    if (!tile)
      this.#tiles.set(key, tile = { key, face, level, x, y, mesh: null, isAsked: false, usedAt: 0, metres: 0 });
    tile.usedAt = performance.now();
    return tile;
  }

  // False if there is nothing to show yet.
  #show(tile, camera) {
    if (!tile.mesh) {
      if (!tile.isAsked)
        this.#wanted.push(tile);
      return false;
    }

    const { center, radius } = tile.mesh.geometry.boundingSphere;
    const metres = Math.max(1, camera.position.distanceTo(center) - radius);
    const isBehind = camera.position.lengthSq() > 1.2 * center.lengthSq() &&
      camera.position.dot(center) + camera.position.length() * radius < center.lengthSq();
    if (tile.level < LEVEL_MAX && radius > 0.35 * metres && !isBehind) {
      const parts = [0, 1, 2, 3].map(i => this.#tile(tile.face, tile.level + 1, 2 * tile.x + (i & 1), 2 * tile.y + (i >> 1)));
      for (const part of parts)
        part.metres = metres;
      if (parts.every(part => part.mesh)) {
        for (const part of parts)
          this.#show(part, camera);
        return true;
      }

      this.#wanted.push(...parts.filter(part => !part.mesh && !part.isAsked));
    }

    return tile.mesh.visible = true;
  }

  async #ask(tile) {
    tile.isAsked = true;
    this.#asked++;
    try {
      const answer = await fetch(`/api/v1/planet/tiles/${tile.key}?key=${this.planet.key}`);
      if (answer.ok)
        this.#take(tile, await answer.arrayBuffer());
    } catch {
      // It is asked for again as long as it is wanted.
    }

    tile.isAsked = false;
    this.#asked--;
    this.#askForNext();
  }

  #take(tile, bytes) {
    const places = new Float32Array(bytes, 0, 3 * VERTICES * VERTICES);
    const colours = new Float32Array(places.length);
    new Uint8Array(bytes, 4 * places.length).forEach((material, i) => this.colours[material].toArray(colours, 3 * i));

    const geometry = new BufferGeometry();
    geometry.setIndex(this.index);
    geometry.setAttribute('position', new BufferAttribute(places, 3));
    geometry.setAttribute('colour', new BufferAttribute(colours, 3));
    geometry.boundingSphere = new Sphere().setFromPoints([...surface(places)]);
    tile.mesh = new Mesh(geometry, this.material);
    tile.mesh.visible = false;
    tile.middle = geometry.boundingSphere.center.clone().normalize();
    tile.angle = Math.atan2(geometry.boundingSphere.radius, geometry.boundingSphere.center.length());
    this.group.add(tile.mesh);
  }

  // Those that were not needed for the longest time, and have no finer ones.
  #forget() {
    if (this.#tiles.size <= TILES_MAX)
      return;

    const oldest = [...this.#tiles.values()].filter(tile => tile.level > 0 && !tile.isAsked).sort((a, b) => a.usedAt - b.usedAt);
    for (const tile of oldest.slice(0, this.#tiles.size - TILES_MAX)) {
      this.#tiles.delete(tile.key);
      if (tile.mesh) {
        this.group.remove(tile.mesh);
        tile.mesh.geometry.dispose();
      }
    }
  }
}

// A tile's vertices without its skirt.
function* surface(places) {
  for (let row = 1; row < VERTICES - 1; row++) {
    for (let column = 1; column < VERTICES - 1; column++)
      yield new Vector3().fromArray(places, 3 * (row * VERTICES + column));
  }
}

function* squares() {
  for (let row = 0; row < VERTICES - 1; row++) {
    for (let column = 0; column < VERTICES - 1; column++) {
      const at = row * VERTICES + column;
      yield* [at, at + 1, at + VERTICES, at + 1, at + VERTICES + 1, at + VERTICES];
    }
  }
}

function makeMaterial({ waterMetres }) {
  return new ShaderMaterial({
    glslVersion: GLSL3,
    uniforms: {
      water: { value: waterMetres }, sun: { value: new Vector3() },
      owners: { value: null }, origin: { value: new Vector3() }, extent: { value: new Vector3(1, 1, 1) },
      zones: { value: 0 }, zoneCorners: { value: new Float32Array(6 * ZONES_MAX) },
    },
    vertexShader: `
      uniform float water;
      in vec3 colour;
      out vec3 place, ground;
      out float depth;

      void main() {
        float height = length(position);
        depth = water - height;
        place = depth > 0.0 ? position * (water / height) : position;
        ground = colour;
        gl_Position = projectionMatrix * viewMatrix * vec4(place, 1.0);
      }`,
    fragmentShader: `
      precision highp sampler3D;
      uniform sampler3D owners;
      uniform vec3 origin, extent, sun, zoneCorners[${2 * ZONES_MAX}];
      uniform int zones;
      in vec3 place, ground;
      in float depth;
      out vec4 colour;

      void main() {
        vec3 up = normalize(place);
        vec3 flat_ = normalize(cross(dFdx(place), dFdy(place)));
        float light = 0.4 + 0.85 * max(0.0, dot(depth > 0.0 ? up : flat_, sun));
        vec3 base = depth > 0.0 ? mix(vec3(0.12, 0.34, 0.46), vec3(0.03, 0.12, 0.25), clamp(depth / 60.0, 0.0, 1.0)) : ground;

        vec3 cell = (place - origin) / extent;
        if (all(greaterThan(cell, vec3(0.0))) && all(lessThan(cell, vec3(1.0)))) {
          vec4 owner = texture(owners, cell);
          if (owner.a > 0.1) {
            float edge = 2000.0 / exp2(floor(owner.a * 3.0 + 0.5) - 1.0);
            vec3 off = abs(fract(place / edge + 0.5) - 0.5) * edge / max(fwidth(place), vec3(0.001));
            float line = 1.0 - clamp(min(off.x, min(off.y, off.z)) - 0.8, 0.0, 1.0);
            base = mix(base, owner.rgb, 0.28 + 0.6 * line);
          }
        }

        if (fract((gl_FragCoord.x + gl_FragCoord.y) / 16.0) < 0.125) {
          for (int i = 0; i < zones; i++) {
            if (all(greaterThan(place, zoneCorners[2 * i])) && all(lessThan(place, zoneCorners[2 * i + 1]))) {
              base = mix(base, vec3(1.0), 0.16);
              break;
            }
          }
        }

        colour = vec4(pow(base * light, vec3(0.9)), 1.0);
      }`,
  });
}
