// The planet with its regions and players. Metres, with the planet's centre at 0, as in the mesh.
import {
  BufferAttribute, BufferGeometry, Color, DynamicDrawUsage, LineBasicMaterial, LineSegments, PerspectiveCamera, Points, Quaternion,
  Raycaster, Scene, ShaderMaterial, Vector2, Vector3, WebGLRenderer,
} from './three.module.js';
import { Ground } from './ground.js';
import { Zones } from './zones.js';

const PLAYERS_MAX = 20_000;
const EDGE_METRES = 2000;
const CHANGED_SECONDS = 4;
const NEAREST_METRES = 30;

export class Globe {
  onPick = () => {};

  #turn = new Quaternion();
  #goal = null;
  #servers = new Map();
  #players = new Map();
  #changed = [];
  #told = 0;
  #interval = 0.25;
  #zones = new Zones();
  #wasMoved = false;

  constructor(canvas, planet, colourOf) {
    this.canvas = canvas;
    this.planet = planet;
    this.colourOf = colourOf;
    this.height = this.goalHeight = planet.radiusMetres * 2.2;
    this.renderer = new WebGLRenderer({ canvas, antialias: true, alpha: true });
    this.scene = new Scene();
    this.camera = new PerspectiveCamera(45, 1, 1, 1);
    this.ground = new Ground(planet);
    this.dots = makeDots();
    this.halos = makeHalos(this.dots.geometry);
    this.scene.add(this.ground.group, this.#zones.pins, this.halos, this.dots);

    // Players begin at the north pole, so it is turned towards the camera.
    this.#turn.setFromAxisAngle(new Vector3(1, 0, 0), -Math.PI / 3);
    this.#listen();
    this.renderer.setAnimationLoop(milliseconds => this.#draw(milliseconds / 1000));
  }

  showRegions(regions, changed) {
    this.ground.colour(regions, this.colourOf);
    const now = performance.now() / 1000;
    for (const region of changed.slice(0, 500)) {
      const box = outline(region.id, new Color(this.colourOf(region.owner)));
      box.userData.until = now + CHANGED_SECONDS;
      this.#changed.push(box);
      this.scene.add(box);
    }
  }

  showZones(regions) {
    this.#zones.show(regions);
    this.ground.hatch(this.#zones.nearestTo(this.camera.position));
  }

  // Dots glide from where they are drawn to where they are now, in the time between two pictures.
  showPlayers(servers) {
    const { from, to, colour, crossed } = this.dots.geometry.attributes;
    const now = performance.now() / 1000;
    const share = this.#share(now);
    const players = new Map();
    let count = 0;
    for (const { name, players: ids, places } of servers) {
      // Their shader writes it to the screen as it is.
      const tint = new Color(this.colourOf(name)).convertLinearToSRGB();
      for (let i = 0; i < ids.length && count < PLAYERS_MAX; i++, count++) {
        const place = [places[3 * i] / 10, places[3 * i + 1] / 10, places[3 * i + 2] / 10];
        const last = this.#players.get(ids[i]);
        const start = last ? last.from.map((metres, axis) => metres + (last.to[axis] - metres) * share) : place;
        const player = { from: start, to: place, server: name, crossed: last?.crossed ?? -100 };
        if (last && last.server !== name)
          player.crossed = now;
        players.set(ids[i], player);
        from.set(start, 3 * count);
        to.set(place, 3 * count);
        colour.set([tint.r, tint.g, tint.b], 3 * count);
        crossed.array[count] = player.crossed;
      }
    }

    this.#players = players;
    this.#interval = Math.min(1, Math.max(0.1, now - this.#told));
    this.#told = now;
    this.dots.geometry.setDrawRange(0, count);
    for (const attribute of [from, to, colour, crossed]) {
      attribute.clearUpdateRanges();
      attribute.addUpdateRange(0, attribute.itemSize * count);
      attribute.needsUpdate = true;
    }

    // The map opens on the players, unless the viewer has chosen a view before there were any.
    if (!this.#wasMoved && count > 0) {
      this.goToPlayers();
      this.height = this.goalHeight;
      this.#turn.copy(this.#goal);
    }
  }

  goToPlayers() {
    const places = [...this.#players.values()].map(({ to }) => new Vector3(...to));
    if (places.length === 0)
      return;

    // Where most of them are: around whom is the least way to all others, of some.
    const some = places.filter((_, i) => i % Math.ceil(places.length / 100) === 0);
    const ways = some.map(one => some.reduce((sum, other) => sum + one.distanceTo(other), 0));
    const middle = some[ways.indexOf(Math.min(...ways))];
    const spread = places.map(place => place.distanceTo(middle)).sort((a, b) => a - b)[Math.floor(places.length * 0.9)];
    this.#goTo(middle.clone().normalize(), Math.max(240, spread * 3));
  }

  goToPlanet() {
    this.#goTo(null, this.planet.radiusMetres * 2.2);
  }

  toggleHeat() {
    return this.halos.visible = !this.halos.visible;
  }

  #share(now) {
    return Math.min(1, (now - this.#told) / this.#interval);
  }

  #goTo(direction, height) {
    this.#wasMoved = true;
    this.goalHeight = height;
    if (direction)
      this.#goal = new Quaternion().setFromUnitVectors(new Vector3(0, 0, 1).applyQuaternion(this.#turn), direction).multiply(this.#turn);
  }

  #draw(now) {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    const ratio = Math.min(devicePixelRatio, 2);
    if (this.canvas.width !== Math.floor(width * ratio) || this.canvas.height !== Math.floor(height * ratio)) {
      this.renderer.setPixelRatio(ratio);
      this.renderer.setSize(width, height, false);
      this.camera.aspect = width / height;
    }

    this.height += (this.goalHeight - this.height) * 0.15;
    if (this.#goal) {
      this.#turn.slerp(this.#goal, 0.12);
      if (this.#turn.angleTo(this.#goal) < 1e-5)
        this.#goal = null;
    }

    this.#placeCamera();
    this.ground.refine(this.camera);
    for (const { material } of [this.dots, this.halos]) {
      material.uniforms.share.value = this.#share(now);
      material.uniforms.now.value = now;
      material.uniforms.radius.value = this.planet.radiusMetres - 400;
      material.uniforms.scale.value = ratio;
    }

    this.#changed = this.#changed.filter(box => {
      box.material.opacity = (box.userData.until - now) / CHANGED_SECONDS;
      if (box.material.opacity > 0)
        return true;
      this.scene.remove(box);
      box.geometry.dispose();
      box.material.dispose();
      return false;
    });
    this.renderer.render(this.scene, this.camera);
  }

  // From far away straight down, from near by at a slant.
  #placeCamera() {
    const up = new Vector3(0, 1, 0).applyQuaternion(this.#turn);
    const out = new Vector3(0, 0, 1).applyQuaternion(this.#turn);
    const slant = 0.9 / (1 + 3 * this.height / this.planet.radiusMetres);
    const focus = out.clone().multiplyScalar(this.planet.radiusMetres + this.ground.heightAt(out));
    this.camera.position.copy(focus).addScaledVector(out, this.height * Math.cos(slant)).addScaledVector(up, -this.height * Math.sin(slant));
    this.camera.up.copy(up);
    this.camera.lookAt(focus);
    this.camera.near = this.height / 20;
    this.camera.far = this.height + 2.5 * this.planet.radiusMetres;
    this.camera.updateProjectionMatrix();
    this.camera.updateMatrixWorld();
  }

  #rotate(right, down) {
    this.#wasMoved = true;
    this.#goal = null;
    const angle = Math.min(1, this.height / this.planet.radiusMetres) * 0.0022;
    this.#turn
      .multiply(new Quaternion().setFromAxisAngle(new Vector3(0, 1, 0), -right * angle))
      .multiply(new Quaternion().setFromAxisAngle(new Vector3(1, 0, 0), -down * angle));
  }

  #zoom(factor) {
    this.#wasMoved = true;
    this.goalHeight = Math.min(this.planet.radiusMetres * 4, Math.max(NEAREST_METRES, this.goalHeight * factor));
  }

  #listen() {
    const { canvas } = this;
    let moved = 0;
    canvas.addEventListener('pointerdown', event => {
      canvas.setPointerCapture(event.pointerId);
      moved = 0;
    });
    canvas.addEventListener('pointermove', event => {
      if (!canvas.hasPointerCapture(event.pointerId))
        return;
      moved += Math.abs(event.movementX) + Math.abs(event.movementY);
      this.#rotate(event.movementX, event.movementY);
    });
    canvas.addEventListener('pointerup', event => {
      if (moved < 5)
        this.#pick(2 * event.offsetX / canvas.clientWidth - 1, 1 - 2 * event.offsetY / canvas.clientHeight);
    });
    canvas.addEventListener('wheel', event => {
      event.preventDefault();
      this.#zoom(Math.exp(event.deltaY * 0.0015));
    }, { passive: false });
    canvas.addEventListener('keydown', event => {
      const step = {
        ArrowLeft: () => this.#rotate(40, 0), ArrowRight: () => this.#rotate(-40, 0), ArrowUp: () => this.#rotate(0, 40), ArrowDown: () => this.#rotate(0, -40),
        '+': () => this.#zoom(0.8), '-': () => this.#zoom(1.25), Enter: () => this.#pick(0, 0),
      }[event.key];
      if (step) {
        event.preventDefault();
        step();
      }
    });
  }

  // Both run from -1 to 1 over the canvas.
  #pick(right, up) {
    const caster = new Raycaster();
    caster.setFromCamera(new Vector2(right, up), this.camera);
    const place = this.ground.hit(caster);
    if (place)
      this.onPick(place.toArray());
  }
}

function outline(id, colour) {
  const [level, ...lowest] = id.split(/[:,]/).map(Number);
  const edge = EDGE_METRES >> level;
  const corners = [];
  for (let axis = 0; axis < 3; axis++) {
    for (const [a, b] of [[0, 0], [0, 1], [1, 0], [1, 1]]) {
      for (const c of [0, 1]) {
        const corner = [];
        [corner[axis], corner[(axis + 1) % 3], corner[(axis + 2) % 3]] = [c, a, b];
        corners.push(...corner.map((offset, i) => (lowest[i] + offset) * edge));
      }
    }
  }

  const geometry = new BufferGeometry().setAttribute('position', new BufferAttribute(new Float32Array(corners), 3));
  return new LineSegments(geometry, new LineBasicMaterial({ color: colour, transparent: true, depthTest: false }));
}

// Whoever is behind the planet is not drawn; all others are, also those behind a hill.
const PLACE = `
  uniform float share, now, radius, scale;
  attribute vec3 from, to, colour;
  attribute float crossed;
  varying vec3 tint;
  varying float spark;

  vec4 placed() {
    vec3 place = mix(from, to, share);
    vec3 way = place - cameraPosition;
    float nearest = clamp(-dot(cameraPosition, way) / dot(way, way), 0.0, 1.0);
    tint = colour;
    spark = clamp(1.0 - (now - crossed) / 1.5, 0.0, 1.0);
    return length(cameraPosition + way * nearest) < radius ? vec4(2.0, 2.0, 2.0, 1.0) : projectionMatrix * viewMatrix * vec4(place, 1.0);
  }`;

function makeDots() {
  const geometry = new BufferGeometry();
  for (const name of ['from', 'to', 'colour'])
    geometry.setAttribute(name, new BufferAttribute(new Float32Array(3 * PLAYERS_MAX), 3).setUsage(DynamicDrawUsage));
  geometry.setAttribute('crossed', new BufferAttribute(new Float32Array(PLAYERS_MAX), 1).setUsage(DynamicDrawUsage));
  geometry.setDrawRange(0, 0);
  return makePoints(geometry, {
    vertexShader: `${PLACE}
      void main() {
        gl_Position = placed();
        gl_PointSize = scale * (10.0 + 24.0 * spark);
      }`,
    // A transfer is a ring that runs outwards.
    fragmentShader: `
      varying vec3 tint;
      varying float spark;
      void main() {
        float out_ = 2.0 * length(gl_PointCoord - 0.5);
        float dot_ = 10.0 / (10.0 + 24.0 * spark);
        bool isRing = spark > 0.0 && out_ > 1.0 - 0.25 * spark - 0.1 && out_ < 1.0;
        if (out_ > dot_ && !isRing) discard;
        gl_FragColor = vec4(isRing ? vec3(1.0) : out_ > dot_ * 0.72 ? vec3(0.05) : tint, isRing ? spark : 1.0);
      }`,
  });
}

function makeHalos(geometry) {
  const halos = makePoints(geometry, {
    vertexShader: `${PLACE}
      void main() {
        gl_Position = placed();
        gl_PointSize = scale * 70.0;
      }`,
    fragmentShader: `
      void main() {
        float heat = max(0.0, 1.0 - 2.0 * length(gl_PointCoord - 0.5));
        gl_FragColor = vec4(1.0, 0.35, 0.05, 0.4 * heat * heat);
      }`,
  });
  halos.visible = false;
  return halos;
}

function makePoints(geometry, shaders) {
  const uniforms = { share: { value: 0 }, now: { value: 0 }, radius: { value: 0 }, scale: { value: 1 } };
  const points = new Points(geometry, new ShaderMaterial({ ...shaders, uniforms, transparent: true, depthTest: false, depthWrite: false }));
  points.frustumCulled = false;
  return points;
}
