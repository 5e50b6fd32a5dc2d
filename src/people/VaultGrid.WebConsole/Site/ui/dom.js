// Elements are made here and nowhere else. A string always becomes a text node, and shows every character that it has.

// Control characters, marks that turn the direction of text, and others that take no room or show nothing.
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]/gu;

const present = value => value !== undefined && value !== null && value !== false;
const spelledOut = character => `\\u{${character.codePointAt(0).toString(16)}}`;
const visible = child => (typeof child === 'string' ? child.replace(UNSEEN, spelledOut) : child);

/** Replaces an element's children. Arrays are flattened; null, undefined and false are left out. */
export function fill(element, ...children) {
  element.replaceChildren(...children.flat(Infinity).filter(present).map(visible));
  return element;
}

function build(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name.startsWith('on')) element.addEventListener(name.slice(2), value);
    else if (present(value)) element.setAttribute(name, value === true ? '' : visible(value));
  }
  return fill(element, children);
}

export const h = (tag, attributes, ...children) => build(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) =>
  build(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/** Has a screen reader say something. */
export const announce = text => fill(document.getElementById('announcer'), text);

/** Gives the keyboard the top of the page. */
export const focusPage = () => document.querySelector('main h1')?.focus({ preventScroll: true });

/** True on a phone or a tablet, which has no shell. A narrow window at a desk has one, so the width doesn't tell. */
export const isPhone = () => matchMedia('(pointer: coarse)').matches;

export function download(name, data) {
  const href = URL.createObjectURL(new Blob([data], { type: 'application/octet-stream' }));
  h('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
