// Deposits that screening holds, as the sheets say that a verdict signs (DepositRoutes.cs).
import { all, get, post, Problem } from '../api.js';
import { hearsay, legend } from '../requests/hearsay.js';
import { button, closeDialog, field, form, input, openDialog } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, card, facts, row } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, capital, quoted, said, who } from '../ui/text.js';
import { paymentPage } from '../wallet/payments.js';
import { keyPath, reasonField } from './forms.js';

export const askDeposits = (key, state) => all(`${keyPath(key)}/deposits`, { state });

const releasers = screening => screening.verdicts.filter(verdict => verdict.clears).map(verdict => verdict.by);

export const awaits = (screening, caller) => !releasers(screening).includes(who(caller));

const MEASURES = { block: 'Blocked: ', freeze: 'Frozen: ' };

export function whyHeld(screening) {
  const refusal = screening.verdicts.findLast(verdict => !verdict.clears);
  return refusal ? [MEASURES[refusal.measure] ?? 'Refused: ', quoted(refusal.reason)] : 'Waits for its screener';
}

function describe(deposit) {
  const { reference } = deposit.hearsay.deposit;
  return [
    h('p', { class: 'sum' }, said(deposit.amount)),
    facts({
      From: said(deposit.senders),
      To: address(deposit.to),
      Chain: said(deposit.chain),
      Customer: reference && hearsay(said(reference)),
      Held: hearsay(whyHeld(deposit.hearsay)),
    }),
  ];
}

const BLOCKING = 'It stays where it is, and is not credited. Later deposits to its address are swept again. The quorum can still release it.';

function confirmVerdict(verb, key, deposit, refresh) {
  async function send({ reason }) {
    await post(`${keyPath(key)}/${verb}`, { hash: deposit.hash, freeze: deposit.hearsay.freeze, reason });
    closeDialog();
    await refresh();
  }
  openDialog(
    `${capital(verb)} this deposit?`,
    describe(deposit),
    verb === 'block' && h('p', {}, BLOCKING),
    legend('You sign the other facts. They were not compared with the chain.'),
    form(`Sign ${verb}`, send, reasonField()),
  );
}

// No sender is filled in: it may be an exchange, a contract or a look-alike.
function confirmReturn(key, deposit) {
  async function send({ to }) {
    const payment = await post(`${keyPath(key)}/return`, { hash: deposit.hash, to, unlisted: 'yes' });
    location.hash = payment.requestId ? `#/request/${payment.requestId}` : `#/${paymentPage(payment)}`;
  }
  const to = field('Return it to', input('to', { required: true, autofocus: true }), 'An address that the customer has confirmed to you.');
  openDialog('Return this deposit?', describe(deposit), form('Ask the quorum', send, to, aside('You read and approve the payment next.')));
}

function choices(key, deposit, caller, refresh) {
  const { state, payer } = deposit.hearsay;
  return row(
    awaits(deposit.hearsay, caller) && button('Release', () => confirmVerdict('release', key, deposit, refresh)),
    state === 'refused' && button('Block', () => confirmVerdict('block', key, deposit, refresh)),
    payer && ['refused', 'blocked'].includes(state) && button('Return', () => confirmReturn(key, deposit)),
  );
}

/** From the queue of cases, which also has the blocked deposits: those are too many for a key's page. */
async function depositOfCase(key, id) {
  const { items } = await get(`${keyPath(key)}/deposits`, { case: id });
  const deposit = items.find(({ hash }) => hash === id);
  if (!deposit) throw new Problem('state.conflict', 'The case has changed: read it again.');
  return deposit;
}

export const releaseCase = async (key, id, refresh) => confirmVerdict('release', key, await depositOfCase(key, id), refresh);
export const returnCase = async (key, id) => confirmReturn(key, await depositOfCase(key, id));

export function depositCard(key, deposits, caller, refresh) {
  const released = names => names.length > 0 && aside(hearsay('Released by ', said(names.join(', '))));
  const columns = {
    Amount: deposit => [h('strong', {}, said(deposit.amount)), aside(said(deposit.chain))],
    From: deposit => said(deposit.senders),
    Held: deposit => [hearsay(whyHeld(deposit.hearsay)), released(releasers(deposit.hearsay))],
    Action: right(deposit => choices(key, deposit, caller, refresh)),
  };
  const rule = aside('A deposit is credited and swept once the key’s quorum has released it.');
  return deposits.length > 0 && card('Held deposits', table('Held deposits', deposits, columns), rule);
}
