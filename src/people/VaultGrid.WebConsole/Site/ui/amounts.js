// Amounts. What somebody approves or orders is exact; what they only look over is rounded.
import { grouped, inCents, isDecimal, rounded } from '../decimals.js';
import { fill, h } from './dom.js';
import { said } from './text.js';

const CURRENCIES = new Set(Intl.supportedValuesOf('currency'));

const figure = text => h('span', { class: 'digits' }, text);
const unit = asset => asset && [' ', h('span', { class: 'unit' }, said(asset))];

export const exact = (value, asset) =>
  h('span', { class: 'amount' }, figure(isDecimal(value) ? grouped(value) : value), unit(asset));

/** A text that begins with an amount of money, such as "1500.5 USD", as people write that: "1,500.50 USD". */
export const withCents = text =>
  text.replace(/^(\d+)(?:\.(\d+))?(?= )/, (_, whole, fraction = '') => `${grouped(whole)}.${fraction.padEnd(2, '0')}`);

/** Rounded, with ≈ where digits are left out. A press, or the pointer resting on it, shows them all. */
export function amount(value, asset, rounding) {
  if (CURRENCIES.has(asset) && isDecimal(value)) return exact(inCents(value, rounding), asset);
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
