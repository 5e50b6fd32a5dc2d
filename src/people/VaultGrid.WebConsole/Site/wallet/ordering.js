// Ordering a payment once. An account pays each id once, so all depends on keeping the id until the grid has answered.
import { optional, post } from '../api.js';
import { input } from '../ui/controls.js';
import { accountPath, paymentOf } from './accounts.js';

// An earlier payment that is rejected or expires then blocks this one no more, and this one blocks no own call while it waits.
const TERMS = { fillGaps: true, givesWay: true };

// Each order has an entry of its own, since several tabs may pay from one account.
const keyOf = (account, id) => `unanswered order ${account.name}/${id}`;

function unansweredOf(account) {
  const keys = Object.keys(localStorage).filter(key => key.startsWith(keyOf(account, '')));
  return keys.sort().map(key => JSON.parse(localStorage.getItem(key)));
}

export const forget = (account, id) => localStorage.removeItem(keyOf(account, id));

// Text, since a field for numbers reads commas by the browser's language, and rounds.
export const amountInput = (name, attributes) =>
  input(name, {
    inputmode: 'decimal',
    pattern: '[0-9]+(\\.[0-9]+)?',
    title: 'A number such as 1250.5, with a point and no commas',
    ...attributes,
  });

function newId() {
  const day = new Date().toISOString().slice(0, 10).replaceAll('-', '');
  return `pay-${day}-${crypto.randomUUID().slice(0, 8)}`;
}

/**
 * How the next order starts. Of this browser's orders that got no answer, `arrived` has the payments.
 * `unanswered` is one that has none: it may still arrive, so it is offered again under its id.
 */
export async function nextOrder(account) {
  const orders = unansweredOf(account);
  const payments = await Promise.all(orders.map(({ id }) => optional(paymentOf(account.name, id))));
  const unanswered = orders.find((_, place) => !payments[place]);
  return { id: unanswered?.id ?? newId(), unanswered, arrived: payments.filter(Boolean) };
}

export const preview = (account, order) => post(`${accountPath(account.name)}/preview`, { ...order, ...TERMS });

export async function send(account, order) {
  const isRetry = localStorage.getItem(keyOf(account, order.id)) !== null;
  localStorage.setItem(keyOf(account, order.id), JSON.stringify(order));
  try {
    const payment = await post(`${accountPath(account.name)}/payments`, { ...order, ...TERMS });
    forget(account, order.id);
    return payment;
  } catch (problem) {
    // A refusal answers this try alone.
    const isRefused = problem.status < 500;
    if (!isRefused) problem.message += ' The order may have arrived. Press again: it is paid only once.';
    else if (isRetry) problem.message += ' An earlier try may have arrived, so keep this id.';
    else forget(account, order.id);
    throw problem;
  }
}
