// A key's payees and prices, from its verified policy, and the forms that change them.
import { withCents } from '../ui/amounts.js';
import { button, field, input } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, card, row } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, said } from '../ui/text.js';
import { amountInput } from '../wallet/ordering.js';
import { keyPath, propose } from './forms.js';

const NAME = {
  pattern: '[a-z][a-z0-9\\-]{0,23}',
  autocapitalize: 'none',
  title: 'A lower-case letter, then up to 23 lower-case letters, digits and hyphens',
};

function listField({ payees }) {
  const lists = [...new Set(['book', ...payees.flatMap(payee => payee.lists)])];
  return lists.length > 1 && field('List', h('select', { name: 'list' }, lists.map(list => h('option', {}, list))));
}

const addPayee = key =>
  propose(
    'Add a payee',
    `${keyPath(key)}/add-payee`,
    {},
    field('Address', input('address', { required: true, autofocus: true }), 'Get it from the payee, never from a list of payments.'),
    field('Name', input('name', NAME), 'Optional. Orders and approvers call the payee by it.'),
    listField(key),
  );

const addPayees = key =>
  propose(
    'Add payees from a file',
    `${keyPath(key)}/add-payees`,
    {},
    field('File', input('file', { type: 'file', required: true }), 'CSV from a spreadsheet, with the columns name and address.'),
    listField(key),
  );

const removePayee = (key, payee) =>
  propose('Remove this payee', `${keyPath(key)}/remove-payee`, { address: payee.address }, h('p', {}, address(payee.address)));

const setPrice = (key, { symbol, currency }) =>
  propose(
    `A new price of ${symbol}`,
    `${keyPath(key)}/price`,
    { symbol, currency },
    field(`Price in ${currency}`, amountInput('price', { required: true, autofocus: true })),
  );

export function payeeCard(key) {
  const columns = {
    Payee: payee => [
      payee.name && h('p', {}, h('strong', {}, said(payee.name))),
      address(payee.address),
      aside('Listed in ', said(payee.lists.join(', '))),
    ],
    Action: right(payee => button('Remove', () => removePayee(key, payee))),
  };
  const adding = row(
    button('Add a payee', () => addPayee(key)),
    button('Add from a file', () => addPayees(key)),
  );
  return key.payees && card('Payees', adding, table('Payees', key.payees, columns, 'The policy lists no payee.'));
}

export function priceCard(key) {
  const columns = {
    Price: price => [said(`1 ${price.symbol} = ${withCents(price.worth)}`), aside(`As of ${price.day}`)],
    Action: right(price => button('Change', () => setPrice(key, price))),
  };
  return key.prices?.length > 0 && card('Prices', table('Prices', key.prices, columns));
}
