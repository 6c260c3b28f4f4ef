// Text on the screen. Names and messages come from other players, so everything is set as text and never as HTML.
const LINES_MAX = 8;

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
