// Payments that don't get on, and deposits that are held.
import { orProblem } from '../api.js';
import { badge } from '../ui/layout.js';
import { count, said, sentence } from '../ui/text.js';
import { HOUR, msUntil, relative } from '../ui/time.js';
import { listAccounts, openPaymentsOf } from '../wallet/accounts.js';
import { inShort, paymentPage } from '../wallet/payments.js';
import { detailOf } from '../words.js';
import { depositNeeds, heldDepositsOf } from './deposits.js';

const ACCOUNTS_LOOKED_AT = 100;
const PAYMENTS_SHOWN = 5;
const SLOW_MS = HOUR;

async function lookAt(account, isFirstOfKey) {
  return { payments: await openPaymentsOf(account), held: isFirstOfKey ? await heldDepositsOf(account) : [] };
}

export async function askAccounts() {
  const page = await listAccounts(undefined, ACCOUNTS_LOOKED_AT);
  const accounts = [];

  // One after the other, so that a desk with many accounts stays within a caller's limits at the relay.
  for (const account of page.items) {
    const isFirstOfKey = accounts.every(other => other.key !== account.key || other.problem);
    accounts.push({ payments: [], held: [], ...account, ...(await orProblem(lookAt(account, isFirstOfKey))) });
  }
  return { accounts, hasMore: Boolean(page.next) };
}

function troubleOf(payment) {
  if (payment.state === 'unknown') return ['bad', 'may have been paid'];
  if (payment.state === 'unsigned') return null;
  if (payment.blockedBy) return ['warn', 'blocked'];
  if (payment.reason && payment.reason.name !== 'in-progress') return ['warn', 'stuck'];
  return -msUntil(payment.changed) > SLOW_MS && ['warn', ['sent ', relative(payment.changed)]];
}

function paymentNeed(payment) {
  const [tone, words] = troubleOf(payment);
  const about = [said(payment.account), ': ', sentence(detailOf(payment) ?? 'in no block yet'), '.'];
  return {
    tone,
    icon: 'pause',
    path: paymentPage(payment),
    title: inShort(payment),
    about,
    badges: badge(words, tone),
  };
}

function accountNeeds({ name, problem, payments }) {
  const troubled = payments.filter(troubleOf).sort((one, other) => Date.parse(one.ordered) - Date.parse(other.ordered));
  const others = troubled.length - PAYMENTS_SHOWN;
  const need = (tone, title, about) => ({ tone, icon: 'alert', path: `wallet/${name}`, title, about: sentence(about) });
  return [
    problem && need('warn', ['Nothing is known of ', said(name), ' now'], problem.message),
    ...troubled.slice(0, PAYMENTS_SHOWN).map(paymentNeed),
    others > 0 && need('warn', [`${count(others, 'more payment')} stuck in `, said(name)]),
  ];
}

export function walletNeeds({ accounts, hasMore }) {
  return [
    ...accounts.flatMap(accountNeeds),
    ...depositNeeds(accounts.flatMap(account => account.held)),
    hasMore && {
      tone: 'busy',
      icon: 'wallet',
      path: 'wallet',
      title: `Only the first ${ACCOUNTS_LOOKED_AT} accounts were looked at`,
    },
  ];
}

export const blockedPayments = ({ accounts }) =>
  accounts.flatMap(account => account.payments).filter(payment => payment.blockedBy);
