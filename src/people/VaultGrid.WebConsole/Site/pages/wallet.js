// The accounts with their balances, and one account with its payments and deposits.
import { get } from '../api.js';
import { isApprover } from '../host.js';
import { command } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import {
  aside,
  badge,
  card,
  empty,
  heading,
  link,
  linkButton,
  notice,
  pager,
  spread,
  stack,
  tabs,
  unverified,
} from '../ui/layout.js';
import { later } from '../ui/live.js';
import { address, said, sentence } from '../ui/text.js';
import {
  accountOf,
  accountPath,
  balancesOf,
  canPayFrom,
  chainNames,
  listAccounts,
  watchOf,
  withBalances,
} from '../wallet/accounts.js';
import { balanceTiles } from '../wallet/balances.js';
import { depositTable, watcherState } from '../wallet/deposits.js';
import { ledgerOf, ledgerState } from '../wallet/ledger.js';
import { paymentTable } from '../wallet/payments.js';
import { screeningCard, screeningsOf } from '../wallet/screenings.js';
import { statementCard } from '../wallet/statement.js';

const BALANCES_EVERY_MS = 15_000;
const ROWS = 25;

const about = (account, chainName) =>
  `On ${chainName(account.chain)} (${account.chain}), ${account.keyId ? `with key ${account.keyId}` : 'with its owner’s own key'}`;
const payButton = (account, rights, kind) =>
  canPayFrom(account, rights) && linkButton(`pay/${account.name}`, 'Pay', kind);
const ownAddress = account => h('div', {}, address(account.address), unverified(`wallet show ${account.name}`));

function accountCard(account, chainName, rights) {
  const name = h(
    'h2',
    {},
    link(`wallet/${account.name}`, said(account.name)),
    ' ',
    (account.alarm || account.strangerAlarm || account.standstillAlarm) && badge('alarm', 'bad'),
  );
  const top = spread(h('div', {}, name, aside(about(account, chainName))), payButton(account, rights));
  return h('section', { class: 'card' }, top, balanceTiles(account.balances), ownAddress(account));
}

async function list({ query, rights, live }) {
  const chainName = await chainNames();
  const ask = async () => withBalances(await listAccounts(query.get('after')));
  const draw = page => [
    page.items.map(account => accountCard(account, chainName, rights)),
    page.items.length === 0 && empty('No accounts yet. ‘vaultgrid wallet open’ opens one.'),
    pager('wallet', query, page.next, ['First', 'More accounts']),
  ];
  return [heading('Wallet', isApprover ? 'Your keys’ accounts, as the grid tells them.' : 'Accounts and their balances.'), later(live(ask, draw, BALANCES_EVERY_MS))];
}

function payments(account, { query, live }) {
  const ask = () => get(`${accountPath(account.name)}/payments`, { after: query.get('after'), limit: ROWS });
  return live(ask, page =>
    card('Payments', paymentTable(page.items), pager(`wallet/${account.name}`, query, page.next)),
  );
}

function deposits(account, { query, live }) {
  const page = () => get(`${accountPath(account.name)}/deposits`, { after: query.get('after'), limit: ROWS });
  const draw = ([watch, { items, next }]) =>
    card(
      'Deposits',
      watcherState(watch),
      watch.isWatched && depositTable(items),
      pager(`wallet/${account.name}/deposits`, query, next),
    );
  return live(() => Promise.all([watchOf(account), page()]), draw);
}

const screenings =
  (state, name, none) =>
  (account, { query, live }) =>
    live(
      () => screeningsOf(account, state, query.get('after'), ROWS),
      ({ items, next }) =>
        screeningCard(name, items, none, pager(`wallet/${account.name}/${state}`, query, next, ['Oldest', 'Newer'])),
    );

// Screeners judge all accounts of a key together.
const TABS = {
  '': ['Payments', payments],
  deposits: ['Deposits', deposits],
  waiting: ['In screening', screenings('waiting', 'In screening', 'Nothing of this key waits for a screener.')],
  refused: ['Refused', screenings('refused', 'Refused by screening', 'No screener has refused anything of this key.')],
  statement: ['Statement', statementCard],
};

const alarm = account =>
  stack(notice('bad', sentence(account.alarm)), command(`vaultgrid wallet repair ${account.name}`));

const heldOrders = account =>
  stack(notice('bad', sentence(account.strangerAlarm)), command(`vaultgrid wallet strangers ${account.name}`));

async function one(visit) {
  const [name, wanted] = visit.args;
  const [account, chainName] = await Promise.all([accountOf(name), chainNames()]);
  const offered = account.key ? Object.keys(TABS) : ['', 'deposits', 'statement'];
  const shown = offered.includes(wanted) ? wanted : '';
  return [
    spread(heading(said(name), about(account, chainName)), payButton(account, visit.rights, 'primary')),
    account.alarm && alarm(account),
    account.strangerAlarm && heldOrders(account),
    account.standstillAlarm && notice('bad', sentence(account.standstillAlarm)),
    card(
      'Balances',
      later(visit.live(() => ledgerOf(account), ledgerState, BALANCES_EVERY_MS)),
      later(visit.live(() => balancesOf(account), balanceTiles, BALANCES_EVERY_MS)),
      ownAddress(account),
    ),
    tabs(
      'History',
      offered.map(tab => [TABS[tab][0], `wallet/${name}${tab && `/${tab}`}`, tab === shown]),
    ),
    await TABS[shown][1](account, visit),
  ];
}

export default visit => (visit.args.length > 0 ? one(visit) : list(visit));
