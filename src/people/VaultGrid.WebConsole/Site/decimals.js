// Decimal texts such as "1250.5". They never become a Number, which holds 15 digits where a balance of ETH has 20 and more.

const DECIMAL = /^\d+(\.\d+)?$/;
const SIGNIFICANT = 4;

export const isDecimal = text => DECIMAL.test(text);
export const isZero = text => /^[0.]+$/.test(text);

function split(text) {
  const [whole, fraction = ''] = text.split('.');
  return { whole, fraction };
}

/** A count of units of 10^-places, without what is smaller. */
function toUnits(text, places) {
  const { whole, fraction } = split(text);
  return BigInt(whole + fraction.padEnd(places, '0').slice(0, places));
}

function fromUnits(units, places) {
  const digits = String(units).padStart(places + 1, '0');
  const point = digits.length - places;
  const fraction = digits.slice(point).replace(/0+$/, '');
  return digits.slice(0, point) + (fraction && `.${fraction}`);
}

export function sum(texts) {
  const places = Math.max(0, ...texts.map(text => split(text).fraction.length));
  const units = texts.reduce((total, text) => total + toUnits(text, places), 0n);
  return fromUnits(units, places);
}

function placesForTheEye({ whole, fraction }) {
  if (whole.length > 3) return 2;
  if (whole !== '0') return SIGNIFICANT;
  return /^0*/.exec(fraction)[0].length + SIGNIFICANT;
}

/** Few enough digits to take in, and never zero for what isn't. Down, so that no balance looks larger; up for an upper limit. */
export function rounded(text, { up = false } = {}) {
  const parts = split(text);
  const places = placesForTheEye(parts);
  if (!/[1-9]/.test(parts.fraction.slice(places))) return text;
  return fromUnits(toUnits(text, places) + (up ? 1n : 0n), places);
}

/** With just two decimals, rounded as above. */
export function inCents(text, { up = false } = {}) {
  const cents = toUnits(text, 2) + (up && /[1-9]/.test(split(text).fraction.slice(2)) ? 1n : 0n);
  return `${cents / 100n}.${String(cents % 100n).padStart(2, '0')}`;
}

/** With commas between thousands. */
export const grouped = text => text.replace(/^\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','));
