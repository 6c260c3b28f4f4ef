// Finds out what happened between two pictures of the mesh, and writes it down.
const EVENTS_MAX = 40;

export class Events {
  constructor(list) {
    this.list = list;
  }

  add(text) {
    const item = document.createElement('li');
    const time = document.createElement('time');
    time.textContent = new Date().toLocaleTimeString([], { hourCycle: 'h23' });
    item.append(time, text);
    this.list.prepend(item);
    while (this.list.children.length > EVENTS_MAX)
      this.list.lastChild.remove();
  }

  // Gives the regions that are new or have another owner.
  compareRegions(before, now) {
    if (before.length === 0)
      return [];

    const old = new Map(before.map(region => [region.id, region]));
    const changed = [];
    const divided = new Set();
    for (const region of now) {
      const last = old.get(region.id);
      old.delete(region.id);
      if (last?.owner === region.owner)
        continue;

      changed.push(region);
      const whole = parentOf(region.id);
      if (last) {
        this.add(`${region.id} moved from ${last.owner || 'no owner'} to ${region.owner || 'no owner'}`);
      } else if (old.has(whole) || divided.has(whole)) {
        if (!divided.has(whole))
          this.add(`${whole} was split into eight regions`);
        divided.add(whole);
      } else if (before.some(part => parentOf(part.id) === region.id)) {
        this.add(`${region.id} was merged from eight regions`);
      } else {
        this.add(`${region.id} was activated on ${region.owner || 'no server'}`);
      }
    }

    return changed;
  }

  compareMesh(before, now) {
    if (!before)
      return;

    if (before.leader !== now.leader)
      this.add(now.leader ? `${now.leader} is the leader in term ${now.term}` : 'no leader');
    const states = new Map(before.servers.map(server => [server.name, server.state]));
    for (const { name, state } of now.servers) {
      if (states.get(name) !== state)
        this.add(`${name} is ${state}`);
    }

    const closed = new Set((before.closed ?? []).map(({ id }) => id));
    for (const { id, detail } of now.closed ?? []) {
      if (!closed.delete(id))
        this.add(`${id} stays closed: ${detail}`);
    }

    for (const id of closed)
      this.add(`${id} is no longer reported as closed`);

    const disconnects = now.disconnects - before.disconnects;
    if (disconnects > 0)
      this.add(`${disconnects} ${disconnects === 1 ? 'player' : 'players'} disconnected unexpectedly`);
  }
}

function parentOf(id) {
  const [level, ...place] = id.split(/[:,]/).map(Number);
  return level === 0 ? null : `${level - 1}:${place.map(number => number >> 1)}`;
}
