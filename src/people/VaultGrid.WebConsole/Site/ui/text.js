// Words, and text that must be set with care: addresses, hashes and what other people wrote.
import { h } from './dom.js';

const HEX_OR_ADDRESS = /^(0x[0-9a-fA-F]{24,}|(?=.*\d)(?=.*[A-Za-z])[0-9A-Za-z]{26,})$/;
const LONG_RUN = /(\b[0-9A-Za-z]{26,}\b|(?<!\S)(?!\S*[0-9A-Za-z]{26})\S{22,})/;

/** A URI or an address stays as it is. */
export const capital = text => text.replace(/^(?!\w+:\/\/|\w{26})./, first => first.toUpperCase());
export const who = identity => identity.replaceAll('vaultgrid://', '');
export const count = (number, one, many = `${one}s`) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
export const code = text => text && h('code', {}, text);

/** A whole address or key in groups of four, which are easier to compare. Lines break between groups, and a copy has no gaps. */
export function address(text) {
  if (!text) return null;
  const groups = text.match(/^0x.{1,4}|.{1,4}/gsu);
  return h(
    'code',
    { class: 'address' },
    groups.map(group => [h('span', {}, group), h('wbr')]),
  );
}

function run(text) {
  return HEX_OR_ADDRESS.test(text) ? address(text) : h('span', { class: 'long' }, text);
}

/** Text whose addresses are grouped, and in which only a run that is too long for any line may break. */
export const prose = text => text.split(LONG_RUN).map((part, place) => (place % 2 ? run(part) : part));

export const sentence = text => text && prose(capital(text));

/** What somebody else wrote. Its direction, and marks that are piled on its letters, don't reach what stands around it. */
export const said = text => text && h('bdi', { class: 'said' }, prose(text));

export const quoted = text => text && ['“', said(text), '”'];

/** One word of a shell's command, whatever it holds. */
export const shellWord = text => `'${text.replaceAll("'", `'\\''`)}'`;
