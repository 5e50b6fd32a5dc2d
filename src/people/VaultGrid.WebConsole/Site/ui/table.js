// Tables. Where one has too little room, each of its rows becomes a block.
import { h } from './dom.js';
import { empty } from './layout.js';

/** Marks a column of numbers or buttons, which stand on the right. */
export const right = cell => Object.assign(each => cell(each), { side: 'right' });

/** `cells` has a function of the row for each column's name. The first column names the row; one that is false is left out. */
export function table(label, rows, cells, nothing = 'Nothing yet.') {
  if (rows.length === 0) return empty(nothing);
  const columns = Object.entries(cells).filter(([, cell]) => cell);
  const head = ([name, cell]) => h('th', { scope: 'col', class: cell.side }, name);
  const data = (each, [name, cell]) => h('td', { 'data-label': name, class: cell.side }, h('div', {}, cell(each)));
  const line = each =>
    h(
      'tr',
      {},
      columns.map(column => data(each, column)),
    );
  const parts = [h('thead', {}, h('tr', {}, columns.map(head))), h('tbody', {}, rows.map(line))];
  return h('div', { class: columns.length > 3 ? 'table wide' : 'table' }, h('table', { 'aria-label': label }, parts));
}
