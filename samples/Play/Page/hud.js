// Text on the screen. Names and messages come from other players, so everything is set as text and never as HTML.
const LINES_MAX = 8;

// By the SDK's ActionRefusal and ActionOutcome.
const REASONS = {
  Done: 'done',
  TooSoon: 'too soon, try again',
  OutOfReach: 'it is out of reach',
  Blocked: 'something is in the way',
  NotCarried: 'you do not carry enough',
  Gone: 'it is gone',
  Nothing: 'it would change nothing',
  Overloaded: 'you carry too much',
  Unlearned: 'it needs another technology first',
  Inexperienced: 'you need more experience',
  NotOwner: 'it belongs to another player',
  Unsupported: 'the ground is too uneven',
  NotPlaying: 'you are not connected',
  Unknown: 'the answer was lost; your inventory shows what happened',
};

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
  $('lines').append(speaker ? element('li', {}, element('b', {}, `${speaker}: `), text) : element('li', { className: 'notice' }, text));
  if ($('lines').children.length > LINES_MAX) $('lines').firstChild.remove();
}

export const listItems = (items, content) => Object.entries(items).map(([item, units]) => `${units} ${content.items[item]}`).join(', ');

export function showResult({ kind, outcome, refusal, gained }, content) {
  const [reason, items] = [outcome === 'Refused' ? refusal : outcome, listItems(gained, content)];
  addLine(`${kind}: ${items ? `gained ${items}` : REASONS[reason] ?? reason}`);
}

export function openChat(say) {
  const input = Object.assign($('say'), { hidden: false, value: '', onblur: () => (input.hidden = true) });
  input.onkeydown = event => {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    if (event.key === 'Enter' && input.value.trim()) say(input.value.trim());
    input.blur();
  };
  input.focus();
}
