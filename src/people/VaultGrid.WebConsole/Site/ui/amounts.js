// Amounts. What somebody approves or orders is exact; what they only look over is rounded.
import { grouped, isDecimal, rounded } from '../decimals.js';
import { fill, h } from './dom.js';
import { said } from './text.js';

const figure = text => h('span', { class: 'digits' }, text);
const unit = asset => asset && [' ', h('span', { class: 'unit' }, said(asset))];

export const exact = (value, asset) =>
  h('span', { class: 'amount' }, figure(isDecimal(value) ? grouped(value) : value), unit(asset));

/** Rounded, with ≈ where digits are left out. A press, or the pointer resting on it, shows them all. */
export function amount(value, asset, rounding) {
  const short = isDecimal(value) ? rounded(value, rounding) : value;
  if (short === value) return exact(value, asset);

  const words = isExact => [figure(isExact ? grouped(value) : `≈\u00a0${grouped(short)}`), unit(asset)];
  const title = `Exactly ${grouped(value)} ${asset ?? ''}`.trim();
  const button = h(
    'button',
    { type: 'button', class: 'amount', title, 'aria-pressed': 'false', onclick: toggle },
    words(false),
  );
  function toggle() {
    const isExact = button.ariaPressed === 'false';
    button.ariaPressed = String(isExact);
    fill(button, words(isExact));
  }
  return button;
}
