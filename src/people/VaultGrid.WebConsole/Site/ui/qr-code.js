// A QR code that the program has worked out.
import { svg } from './dom.js';

/**
 * Black on white in every appearance, since not all cameras read it the other way round.
 * @param {string[]} rows Its modules with the quiet zone, '1' for a dark one.
 * @param {string} label
 */
export function qrCode(rows, label) {
  const dark = rows.flatMap((row, y) => [...row.matchAll(/1+/g)].map(run => `M${run.index} ${y}h${run[0].length}v1H${run.index}z`));
  return svg(
    'svg',
    { class: 'qr-code', viewBox: `0 0 ${rows.length} ${rows.length}`, role: 'img', 'aria-label': label, 'shape-rendering': 'crispEdges' },
    svg('path', { d: `M0 0h${rows.length}v${rows.length}H0z`, fill: '#fff' }),
    svg('path', { d: dark.join(''), fill: '#000' }),
  );
}
