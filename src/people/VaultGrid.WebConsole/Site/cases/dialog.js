// One case with its history, and a reviewer's decision on it (CaseRoutes.cs).
import { post } from '../api.js';
import { releaseCase, returnCase } from '../approver/deposits.js';
import { keyPath, reasonField } from '../approver/forms.js';
import { isReviewer } from '../host.js';
import { hearsay, legend } from '../requests/hearsay.js';
import { action, button, closeDialog, form, openDialog } from '../ui/controls.js';
import { announce, h } from '../ui/dom.js';
import { aside, badge, facts, row, warning } from '../ui/layout.js';
import { capital, quoted, said, sentence } from '../ui/text.js';
import { relative, time } from '../ui/time.js';
import { verdictWords } from '../wallet/screenings.js';

const HELD = ['waiting', 'refused', 'blocked', 'frozen'];
const OF_DEPOSIT = {
  clear: 'It counts as the customer’s, and can be swept.',
  refuse: 'It stays held. Only the key’s quorum can release or return it.',
  block: 'It stays where it is, uncredited, and the rest of its address moves on.',
  freeze: 'What is still there stays, until a reviewer clears it or the quorum releases it.',
};
const OF_PAYMENT = { clear: 'It can be signed for an hour, as far as the rules permit.', refuse: 'It ends unpaid.' };

const lines = (items, draw) => items.length > 0 && items.map(item => h('div', {}, draw(item)));
const told = (value, draw = said) => value && hearsay(draw(value));
const entry = verdict => hearsay(time(verdict.time), ': ', verdictWords(verdict));

// To a person, an inquiry is a payment.
export const nounOf = ({ kind }) => (kind === 'inquiry' ? 'payment' : kind);

const details = one => [
  one.hasUnknownParty && warning('somebody takes part whose address is unknown.'),
  facts({
    Does: lines(one.does, said),
    [one.deposit ? 'Senders' : 'Parties']: lines(one.parties, said),
    Case: told(one.case),
    State: told(one.state, badge),
    Why: told(one.why, sentence),
    Asked: told(one.asked, relative),
    Expires: told(one.expires, relative),
    Customer: told(one.deposit?.reference),
    Transaction: told(one.deposit?.hash),
    Purpose: told(one.purpose, quoted),
    History: lines([...(one.earlier ?? []), ...one.verdicts], entry),
  }),
  legend('A decision signs the other facts. They were not compared with the chain.'),
];

function confirm(key, one, choice, refresh) {
  async function send({ reason }) {
    const { state } = await post(`${keyPath(key)}/cases/${choice}`, { hash: one.id, freeze: one.freeze, reason });
    closeDialog();
    announce(`The ${nounOf(one)} is ${state}.`);
    await refresh();
  }
  const consequence = aside((one.deposit ? OF_DEPOSIT : OF_PAYMENT)[choice]);
  openDialog(`${capital(choice)} this ${nounOf(one)}?`, details(one), form(`Sign and ${choice}`, send, reasonField(), consequence));
}

export function openCase(key, one, refresh) {
  const offer = choice => button(capital(choice), () => confirm(key, one, choice, refresh));
  const isHeld = one.deposit && HELD.includes(one.state);
  const release = isHeld && action('Release', () => releaseCase(key, one.id, refresh), '');
  const giveBack = isHeld && ['refused', 'blocked'].includes(one.state) && action('Return', () => returnCase(key, one.id), '');
  openDialog(capital(nounOf(one)), details(one), isReviewer ? row(one.choices.map(offer)) : row(release, giveBack));
}
