// One administrator freezes a key, and its quorum lifts the freeze (FreezeRoutes.cs).
import { get, post } from '../api.js';
import { hearsayCard } from '../requests/hearsay.js';
import { button, field, form, openDialog } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, facts, notice, row } from '../ui/layout.js';
import { quoted, said, sentence, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { keyPath, propose, reasonField } from './forms.js';

export const askFreezes = async key => (await get(`${keyPath(key)}/freezes`)).items;

export const frozen = ({ client }) => (client ? ['Frozen for client ', said(client)] : 'Frozen');
export const whyFrozen = ({ by, since, reason }) => ['By ', said(who(by)), ', ', time(since), ': ', quoted(reason)];

const showReceipts = ({ name, stopsSigning, summary, confirmed, unconfirmed }) =>
  openDialog(
    stopsSigning ? 'The freeze holds' : 'The freeze does not hold yet',
    notice(stopsSigning ? 'good' : 'bad', sentence(summary)),
    name && facts({ Key: said(name), 'Receipts of': confirmed, 'No receipt of': unconfirmed }),
    aside(name && 'The holders’ receipts were verified against your pins.', !stopsSigning && ' Freeze again, and call the operator.'),
  );

function confirmFreeze(key, refresh) {
  async function send(typed) {
    showReceipts(await post(`${keyPath(key)}/freeze`, typed));
    await refresh();
  }
  const option = client => h('option', { value: client }, client ? `Only the permits of client ${client}` : 'Every signature');
  const scope = key.clients.length > 0 && field('What stops', h('select', { name: 'client' }, ['', ...key.clients].map(option)));
  openDialog(
    `Freeze ${key.name}?`,
    h('p', {}, 'Your signature is enough. It takes the quorum to lift it, and no earlier lift counts. Deposits go on, and waiting payments wait.'),
    form({ label: 'Sign freeze', kind: 'danger' }, send, scope, reasonField()),
  );
}

// Offered also where the grid calls the key frozen: only receipts prove that.
export const freezeButton = (key, refresh, label = 'Freeze') => button(label, () => confirmFreeze(key, refresh), { class: 'refusing' });

export function freezeCard(key, freeze) {
  const lift = () => propose('Lift the freeze', `${keyPath(key)}/lift`, { client: freeze.client });
  return hearsayCard(frozen(freeze), notice('bad', whyFrozen(freeze)), row(button('Lift', lift)));
}
