// Text on the screen. Names and messages come from other players, so everything is set as text and never as HTML.
const LINES_MAX = 8;

// By the SDK's ActionRefusal and ActionOutcome.
const REASONS = {
  Done: 'done',
  Impossible: 'that is not possible here',
  TooSoon: 'the server is not ready, try again',
  OutOfReach: 'it is out of reach',
  Blocked: 'something is in the way',
  NotCarried: 'you do not carry enough',
  Gone: 'it is gone',
  Full: 'there is no room, or a limit is reached',
  Unreachable: 'the server of that place does not answer',
  Nothing: 'it would change nothing',
  Overloaded: 'you carry too much',
  Unlearned: 'it needs another technology first',
  Inexperienced: 'you need more experience',
  NotOwner: 'it belongs to another player',
  Unsupported: 'it cannot stand or connect there',
  NotPlaying: 'you are not connected',
  TooMany: 'too many actions are waiting',
  Unknown: 'the answer was lost; your inventory shows what happened',
};

// By the SDK's PlayerActionKind.
const ACTIONS = { Instruct: 'Recipe', PlacePiece: 'Build', StrikePiece: 'Strike', MendPiece: 'Mend', DismantlePiece: 'Dismantle' };

export const reasonOf = reason => REASONS[reason] ?? reason;
export const $ = id => document.getElementById(id);

export function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

export function write(id, text) {
  if ($(id).textContent !== text) $(id).textContent = text;
}

export function addLine(text, speaker) {
  const line = speaker ? element('li', {}, element('b', {}, `${speaker}: `), text) : element('li', { className: 'notice' }, text);
  line.dataset.shownAt = performance.now();
  $('lines').append(line);
  if ($('lines').children.length > LINES_MAX) $('lines').firstChild.remove();
}

// Materials move in multiples of 64 units, crafted items one by one.
export const unitsPerSize = item => (item < 16 ? 64 : 1);

export const listItems = (items, content) => Object.entries(items).map(([item, units]) => `${units} ${content.items[item]}`).join(', ');

export function showResult({ kind, outcome, refusal, gained, spent }, content) {
  const [reason, items] = [outcome === 'Refused' ? refusal : outcome, listItems(gained, content)];
  const details = { Strike: spent ? `the damage is ${spent}` : 'it is destroyed', Mend: `the damage is ${spent}`, Store: `stored ${spent}` };
  if (kind === 'Open' && outcome === 'Done') return;
  const name = ACTIONS[kind] ?? kind;
  addLine(`${name}: ${items ? `gained ${items}` : (outcome === 'Done' && details[name]) || reasonOf(reason)}`);
}
