// The numbers beside the globe, and what can be done with a server.
import { colourOf } from './colours.js';
import { drain } from './drain.js';

const TICKS_RIGHT = 88;
const EDGE_METRES = 2000;
const element = id => document.getElementById(id);

export class Panel {
  #rows = new Map();
  #chosen = null;
  #region = null;
  #regions = [];
  #mesh = null;
  #closedShown = '[]';

  constructor() {
    element('chosen').querySelector('button').onclick = () => this.#drain();
  }

  show(mesh, regions) {
    this.#mesh = mesh;
    this.#regions = regions;
    for (const name of ['players', 'term', 'transfers', 'disconnects'])
      element(name).textContent = mesh[name].toLocaleString('en');
    element('regions').textContent = regions.length.toLocaleString('en');
    element('leader').textContent = mesh.leader ?? 'none';
    element('leader').classList.toggle('bad', !mesh.leader);
    this.#showAlerts(mesh.alerts);
    this.#showClosed(mesh.closed ?? []);

    const owned = Map.groupBy(regions, region => region.owner);
    const names = new Set(mesh.servers.map(server => server.name));
    for (const [name, row] of this.#rows) {
      if (!names.has(name)) {
        row.remove();
        this.#rows.delete(name);
      }
    }

    for (const server of mesh.servers)
      this.#showServer(server, owned.get(server.name)?.length ?? 0);
    this.#showChosen();
  }

  // Somebody clicked on a place of the planet.
  pick(place) {
    const region = this.#regions.find(({ id }) => {
      const [level, ...lowest] = id.split(/[:,]/).map(Number);
      return place.every((metres, axis) => Math.floor(metres / (EDGE_METRES >> level)) === lowest[axis]);
    });
    this.#choose(null, region?.id);
  }

  #choose(server, region) {
    this.#chosen = server;
    this.#region = region;
    element('chosen').querySelector('output').value = '';
    this.#showChosen();
  }

  #showServer({ name, state, players, ticksPerSecond, cpu, degraded }, regions) {
    let row = this.#rows.get(name);
    if (!row) {
      row = element('servers').insertRow();
      row.innerHTML = '<td><button type="button"></button><small></small><td><td><td><td>';
      const button = row.querySelector('button');
      button.textContent = name;
      button.style.setProperty('--colour', colourOf(name));
      button.onclick = () => this.#choose(name === this.#chosen && !this.#region ? null : name);
      this.#rows.set(name, row);
    }

    const [, ...cells] = row.cells;
    const isThere = state === 'ready' || state === 'draining';
    [players.length, regions, isThere ? ticksPerSecond.toFixed(0) : '–', isThere ? cpu.toFixed(2) : '–'].forEach((text, i) => cells[i].textContent = text);
    cells[2].classList.toggle('bad', isThere && ticksPerSecond < TICKS_RIGHT);

    // A server without regions has no part in the mesh, and that is fine.
    const missing = degraded.filter(part => part !== 'mesh' || regions > 0);
    const isStuck = state === 'draining' && regions > 0 && !this.#mesh.servers.some(server => server.state === 'ready');
    const remark = isStuck ? 'draining, but no ready server can take its regions' : state;
    row.querySelector('small').textContent = [...state === 'ready' ? [] : [remark], ...missing.map(part => `${part} degraded`)].join(', ');
  }

  #showAlerts(alerts) {
    element('alerts').hidden = alerts?.length === 0;
    element('alerts').firstElementChild.replaceChildren(...(alerts ?? [{ name: 'Alertmanager', severity: 'warning', summary: 'is unavailable.' }])
      .map(({ name, severity, summary }) => {
        const item = document.createElement('li');
        const title = document.createElement('b');
        title.textContent = name;
        title.className = { critical: 'bad', warning: 'poor' }[severity] ?? '';
        item.append(title, summary);
        return item;
      }));
  }

  // Rebuilt only on a change, so that a file name in it can be selected and copied. Details are inserted as text, never as markup.
  #showClosed(closed) {
    const shown = JSON.stringify(closed);
    if (shown === this.#closedShown)
      return;

    this.#closedShown = shown;
    const [heading, list] = element('closed').children;
    element('closed').hidden = closed.length === 0;
    heading.textContent = closed.length === 1 ? '1 region stays closed' : `${closed.length} regions stay closed`;
    list.replaceChildren(...closed.map(({ id, owner, reason, detail }) => {
      const item = document.createElement('li');
      const title = document.createElement('b');
      title.textContent = `${id} on ${owner}: ${reason.replaceAll('_', ' ')}`;
      item.append(title, detail);
      return item;
    }));
  }

  // A selected region takes the selection along to its next owner.
  #showChosen() {
    const region = this.#regions.find(({ id }) => id === this.#region);
    this.#chosen = region?.owner ?? this.#chosen;
    const server = this.#mesh?.servers.find(({ name }) => name === this.#chosen);
    element('chosen').hidden = !server;
    for (const [name, row] of this.#rows)
      row.classList.toggle('chosen', name === this.#chosen);
    if (!server)
      return;

    const [title, text, button] = element('chosen').children;
    const backups = Map.groupBy(this.#regions.filter(({ owner }) => owner === server.name), ({ backup }) => backup || 'no server');
    const isClosed = this.#mesh.closed?.some(({ id }) => id === region?.id);
    title.textContent = region ? `Region ${region.id}${isClosed ? ' (closed)' : ''}` : server.name;
    text.textContent = region
      ? `Owner ${region.owner}, replica ${region.backup || 'none'}, epoch ${region.epoch}`
      : [...backups].map(([backup, { length }]) => `${length} ${length === 1 ? 'region' : 'regions'} replicated to ${backup}`).join('\n') || 'no regions';
    button.textContent = server.state === 'draining' ? `Undrain ${server.name}` : `Drain ${server.name}`;
    button.hidden = server.state !== 'ready' && server.state !== 'draining';
  }

  async #drain() {
    const { name, state } = this.#mesh.servers.find(server => server.name === this.#chosen);
    const answer = element('chosen').querySelector('output');
    answer.value = '';
    answer.value = await drain(name, state !== 'draining');
  }
}
