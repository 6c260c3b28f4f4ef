// A headset shows no HTML, so this draws the open panel and the newest lines on a board in front of the player, and presses the panel's buttons.
import * as THREE from './three.module.js';
import { $ } from './hud.js';
import { openPanel } from './panels.js';
import { camera } from './stage.js';

const [PIXELS, ROW_PIXELS, PANEL_ROWS, LINES] = [1024, 44, 16, 4];
const LINE_MILLISECONDS = 10_000;

const canvas = Object.assign(document.createElement('canvas'), { width: PIXELS, height: PIXELS });
const pen = Object.assign(canvas.getContext('2d'), { font: '26px system-ui, sans-serif', textBaseline: 'middle' });
const map = Object.assign(new THREE.CanvasTexture(canvas), { colorSpace: THREE.SRGBColorSpace });
export const board = new THREE.Mesh(
  new THREE.PlaneGeometry(0.9, 0.9), new THREE.MeshBasicMaterial({ map, transparent: true, depthTest: false, toneMapped: false }));
camera.add(Object.assign(board, { visible: false, renderOrder: 2 }).translateZ(-1));

let [panel, index, drawn] = [undefined, 0, ''];

const buttons = () => (openPanel() ? [...$(openPanel()).querySelectorAll('button')] : []);
const focused = () => buttons()[Math.min(index, buttons().length - 1)];

export const moveFocus = by => (index = THREE.MathUtils.euclideanModulo(buttons().indexOf(focused()) + by, buttons().length || 1));
export const pressFocused = () => focused()?.click();

export function showMenu(isVisible) {
  board.visible = isVisible;
  if (!isVisible) return;
  if (panel !== openPanel()) [panel, index] = [openPanel(), 0];

  const [focus, all] = [focused(), panel ? [...$(panel).children] : []];
  const first = Math.max(0, all.indexOf(focus?.parentElement) - PANEL_ROWS + 3);
  const rows = all.slice(first, first + PANEL_ROWS);
  const lines = [...$('lines').querySelectorAll('li')].filter(line => performance.now() - +line.dataset.shownAt < LINE_MILLISECONDS).slice(-LINES);
  const texts = [...lines, $('voices'), $('countdown'), $('condition')].map(line => line.textContent).filter(Boolean);
  const state = JSON.stringify([rows.map(row => row.innerHTML), buttons().indexOf(focus), texts]);
  if (state === drawn) return;
  drawn = state;

  pen.clearRect(0, 0, PIXELS, PIXELS);
  rows.forEach((row, i) => {
    drawBox('', 0, PIXELS, i, '#10161fee');
    let right = PIXELS;
    for (const button of [...row.querySelectorAll('button')].reverse()) {
      const width = pen.measureText(button.textContent).width + 24;
      right -= width + 6;
      drawBox(button.textContent, right, width, i, button === focus ? '#d8873d' : button.ariaDisabled ? '#39414d' : '#3d7dd8');
    }
    drawBox(row.firstChild.textContent, 0, right, i, '#0000');
  });
  texts.forEach((text, i) => drawBox(text, 0, PIXELS, PANEL_ROWS + 1 + i, '#10161f99'));
  map.needsUpdate = true;
}

function drawBox(text, left, width, row, colour) {
  Object.assign(pen, { fillStyle: colour }).fillRect(left, row * ROW_PIXELS, width, ROW_PIXELS - 2);
  Object.assign(pen, { fillStyle: '#f2f5f9' }).fillText(text, left + 12, (row + 0.5) * ROW_PIXELS, width - 24);
}
