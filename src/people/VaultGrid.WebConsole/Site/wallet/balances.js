// What accounts hold.
import { isDecimal, sum } from '../decimals.js';
import { amount } from '../ui/amounts.js';
import { h } from '../ui/dom.js';
import { aside, failure } from '../ui/layout.js';
import { count, said, sentence } from '../ui/text.js';

function available(balance) {
  if (balance.problem) return aside(sentence(balance.problem));
  return balance.available === balance.amount ? aside('All available') : aside(amount(balance.available), ' available');
}

const tile = balance =>
  h(
    'li',
    {},
    h('span', { class: 'asset' }, said(balance.asset), balance.about && aside(balance.about)),
    h('strong', {}, amount(balance.amount)),
    available(balance),
  );

/** A tile for each asset. */
export const balanceTiles = ({ items, problem }) =>
  problem ? failure(problem) : h('ul', { class: 'balances' }, items.map(tile));

/** The assets of several accounts together. An asset is its chain and its contract: a symbol can mean two. */
export function totals(accounts, chainName) {
  // Accounts of one address hold the same coins.
  const distinct = new Map(accounts.map(account => [`${account.chain} ${account.address}`, account])).values();
  const held = [...distinct].flatMap(
    ({ chain, balances }) => balances.items?.map(balance => ({ ...balance, chain })) ?? [],
  );
  const assets = Map.groupBy(
    held.filter(balance => isDecimal(balance.amount)),
    balance => `${balance.chain} ${balance.contract}`,
  );
  const items = [...assets.values()].map(same => ({
    asset: same[0].asset,
    about: `${chainName(same[0].chain)} · ${count(same.length, 'account')}`,
    amount: sum(same.map(balance => balance.amount)),
    available: sum(same.map(balance => balance.available)),
  }));
  return { items };
}

/** True where a total lacks something of this account. */
export const isIncomplete = ({ balances }) =>
  Boolean(balances.problem) || balances.items.some(balance => balance.problem);
