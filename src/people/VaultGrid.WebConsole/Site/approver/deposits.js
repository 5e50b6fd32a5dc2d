// Deposits that screening holds, as the sheets say that a release signs (DepositRoutes.cs).
import { all, get, post, Problem } from '../api.js';
import { hearsay, legend } from '../requests/hearsay.js';
import { button, closeDialog, form, openDialog } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, card, facts } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, quoted, said, who } from '../ui/text.js';
import { keyPath, reasonField } from './forms.js';

export const askDeposits = (key, state) => all(`${keyPath(key)}/deposits`, { state });

const releasers = screening => screening.verdicts.filter(verdict => verdict.clears).map(verdict => verdict.by);

export const awaits = (screening, caller) => !releasers(screening).includes(who(caller));

const MEASURES = { block: 'Blocked: ', freeze: 'Frozen: ' };

export function whyHeld(screening) {
  const refusal = screening.verdicts.findLast(verdict => !verdict.clears);
  return refusal ? [MEASURES[refusal.measure] ?? 'Refused: ', quoted(refusal.reason)] : 'Waits for its screener';
}

function confirmRelease(key, deposit, refresh) {
  async function send({ reason }) {
    await post(`${keyPath(key)}/release`, { hash: deposit.hash, freeze: deposit.hearsay.freeze, reason });
    closeDialog();
    await refresh();
  }
  const { reference } = deposit.hearsay.deposit;
  openDialog(
    'Release this deposit?',
    h('p', { class: 'sum' }, said(deposit.amount)),
    facts({
      From: said(deposit.senders),
      To: address(deposit.to),
      Chain: said(deposit.chain),
      Customer: reference && hearsay(said(reference)),
      Held: hearsay(whyHeld(deposit.hearsay)),
    }),
    legend('You sign the other facts. They were not compared with the chain.'),
    form('Sign release', send, reasonField()),
  );
}

/** From the queue of cases, which also has the blocked deposits: those are too many for a key's page. */
export async function releaseCase(key, id, refresh) {
  const { items } = await get(`${keyPath(key)}/deposits`, { case: id });
  const deposit = items.find(({ hash }) => hash === id);
  if (!deposit) throw new Problem('state.conflict', 'The case has changed: read it again.');
  confirmRelease(key, deposit, refresh);
}

export function depositCard(key, deposits, caller, refresh) {
  const released = names => names.length > 0 && aside(hearsay('Released by ', said(names.join(', '))));
  const columns = {
    Amount: deposit => [h('strong', {}, said(deposit.amount)), aside(said(deposit.chain))],
    From: deposit => said(deposit.senders),
    Held: deposit => [hearsay(whyHeld(deposit.hearsay)), released(releasers(deposit.hearsay))],
    Action: right(deposit => awaits(deposit.hearsay, caller) && button('Release', () => confirmRelease(key, deposit, refresh))),
  };
  const rule = aside('A deposit is credited and swept once the key’s quorum has released it.');
  return deposits.length > 0 && card('Held deposits', table('Held deposits', deposits, columns), rule);
}
