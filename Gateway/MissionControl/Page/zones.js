// The overlap zones of the boundary cache: boxes that the ground is hatched in, and a pin on each item drop and structure there.
import { Box3, BufferAttribute, BufferGeometry, LineBasicMaterial, LineSegments, Vector3 } from './three.module.js';

const PIN_METRES = 4;
const PIN_COLOURS = { drop: [1, 0.8, 0.2], structure: [1, 1, 1] };

export class Zones {
  pins = new LineSegments(new BufferGeometry(), new LineBasicMaterial({ vertexColors: true }));

  #boxes = [];

  show(regions) {
    // The zone towards a diagonal neighbour usually lies within another one.
    this.#boxes = regions.flatMap(({ zones }) => zones
      .map(({ min, max }) => new Box3(new Vector3(...min), new Vector3(...max)))
      .filter((box, _, all) => !all.some(other => other.containsBox(box) && !other.equals(box))));

    const pinned = regions.flatMap(({ entities }) => entities).filter(({ kind }) => kind in PIN_COLOURS);
    const ends = pinned.flatMap(({ place }) => [...place, ...new Vector3(...place).setLength(Math.hypot(...place) + PIN_METRES)]);
    const colours = pinned.flatMap(({ kind }) => [...PIN_COLOURS[kind], ...PIN_COLOURS[kind]]);
    this.pins.geometry.dispose();
    this.pins.geometry = new BufferGeometry()
      .setAttribute('position', new BufferAttribute(new Float32Array(ends), 3))
      .setAttribute('color', new BufferAttribute(new Float32Array(colours), 3));
  }

  nearestTo(place) {
    return this.#boxes.toSorted((a, b) => a.distanceToPoint(place) - b.distanceToPoint(place));
  }
}
