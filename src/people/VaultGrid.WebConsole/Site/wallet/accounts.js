// What the relay knows of the wallet's accounts.
import { get, optional, orProblem } from '../api.js';

/** How many accounts one page asks about. Each costs calls at its chain's nodes. */
export const ACCOUNTS_A_PAGE = 25;

const OPEN_STATES = ['unsigned', 'signed', 'sent', 'unknown'];
const OPEN_PAYMENTS = 100;

export const accountPath = name => `/v1/wallet/accounts/${name}`;
export const paymentPath = payment => `${accountPath(payment.account)}/payments/${payment.id}`;

// Names become parts of calls and of commands that people paste into a shell, so the one that was asked for counts.
export const accountOf = async name => ({ ...(await get(accountPath(name))), name });
export const paymentOf = async (account, id) => ({ ...(await get(paymentPath({ account, id }))), account, id });

export async function listAccounts(after, limit = ACCOUNTS_A_PAGE) {
  return (await optional(get('/v1/wallet/accounts', { after, limit }))) ?? { items: [] };
}

/** `{ items }`, or `{ problem }` while the chain's nodes are down. */
export const balancesOf = account => orProblem(get(`${accountPath(account.name)}/balances`));

export const watchOf = async ({ name }) => ({ ...(await get(`${accountPath(name)}/watch`)), account: name });

export async function withBalances(page) {
  const items = await Promise.all(
    page.items.map(async account => ({ ...account, balances: await balancesOf(account) })),
  );
  return { ...page, items };
}

/** The payments that are in no block yet, however many newer ones have ended. */
export async function openPaymentsOf(account) {
  if (account.payments === 0) return [];
  const ask = state => get(`${accountPath(account.name)}/payments`, { state, limit: OPEN_PAYMENTS });
  const pages = await Promise.all(OPEN_STATES.map(ask));
  return pages.flatMap(page => page.items);
}

/** A function that gives a chain's name in the silos' settings for its id. */
export async function chainNames() {
  const chains = (await optional(get('/v1/wallet/chains')))?.items ?? [];
  return id => chains.find(each => each.chain === id)?.name ?? id;
}

/** An account of the user's own key is paid from the command line, which hands them the transaction to sign. */
export const canPayFrom = (account, rights) => Boolean(account.keyId) && rights.mayPay(account);
