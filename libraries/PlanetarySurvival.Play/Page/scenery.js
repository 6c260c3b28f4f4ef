// The SDK's batches of pieces and plants, each as one instanced mesh, and the preview of the selected piece.
import * as THREE from './three.module.js';
import { BOX, place } from './shapes.js';
import { scene } from './stage.js';

const [FITS, REFUSED] = ['#58c77a', '#e5484d'];
const paint = new THREE.MeshLambertMaterial({ vertexColors: true });

// The offset keeps a preview from flickering on a piece that is already there.
const glass = new THREE.MeshBasicMaterial({
  transparent: true, opacity: 0.45, depthWrite: false, polygonOffset: true, polygonOffsetFactor: -1, polygonOffsetUnits: -1,
});

export const batches = new THREE.Group();
export const preview = new THREE.Mesh(undefined, glass);
scene.add(batches, preview);
let previewed;

function matrixOf(placement, scale = [1, 1, 1]) {
  const object = new THREE.Object3D();
  place(object, placement);
  object.scale.fromArray(scale);
  object.updateMatrix();
  return object.matrix;
}

function geometryOf(boxes) {
  const parts = boxes.map(({ placement, half }) => BOX.toNonIndexed().applyMatrix4(matrixOf(placement, half)));
  const joined = numbersOf => new THREE.Float32BufferAttribute(parts.flatMap(numbersOf), 3);
  return new THREE.BufferGeometry()
    .setAttribute('position', joined(part => [...part.attributes.position.array]))
    .setAttribute('normal', joined(part => [...part.attributes.normal.array]))
    .setAttribute('color', joined((part, i) => Array(part.attributes.position.count).fill([...new THREE.Color(boxes[i].colour)]).flat()));
}

function remove(mesh) {
  mesh?.removeFromParent().dispose();
  mesh?.geometry.dispose();
}

export function takeBatch({ key, name, boxes, origin, instances }) {
  remove(batches.children.find(mesh => mesh.userData.key === key));
  if (instances.length === 0) return;

  const mesh = Object.assign(new THREE.InstancedMesh(geometryOf(boxes), paint, instances.length), {
    name, userData: { key }, castShadow: true, receiveShadow: true,
  });
  instances.forEach((placement, i) => mesh.setMatrixAt(i, matrixOf(placement)));
  mesh.position.fromArray(origin);
  batches.add(mesh);
}

export function shiftBatches(shift) {
  for (const mesh of batches.children) mesh.position.add(new THREE.Vector3(...shift));
}

export const clearBatches = () => [...batches.children].forEach(remove);

export function showSite(site, content) {
  const kind = content.pieces.find(({ number }) => number === site?.piece);
  preview.visible = kind !== undefined;
  if (!kind) return;

  if (previewed !== kind) {
    previewed = kind;
    preview.geometry.dispose();
    preview.geometry = geometryOf(kind.boxes);
  }
  glass.color.set(site.problem ? REFUSED : FITS);
  place(preview, site.placement);
}
