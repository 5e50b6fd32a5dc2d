// A key's freezes, and the form in which a listed passkey adds one.
import { post } from '../api.js';
import { jsonOf } from '../bytes.js';
import { REASON } from '../requests/reasons.js';
import { button, closeDialog, field, form, input, openDialog } from '../ui/controls.js';
import { fill, h } from '../ui/dom.js';
import { notice, row, stack } from '../ui/layout.js';
import { said } from '../ui/text.js';
import { time } from '../ui/time.js';
import { certified, freeze } from '../webauthn.js';

const freezeNotice = ({ client, by, since, reason, lacking }) =>
  notice(
    'bad',
    h('strong', {}, client ? ['Client ', said(client), ' is frozen: '] : 'This key is frozen: '),
    [said(reason), ' (', said(by), ', ', time(since), '). '],
    lacking.length > 0 && `Not confirmed by ${lacking.join(', ')}. `,
    'Its quorum lifts that.',
  );

// The whole key's lift is the one without a client's name.
const nextRound = policy => Number(policy.lifts?.find(mark => !mark.includes(' ')) ?? -1) + 1;

// By its time it outdates every earlier lift, as KeyFreeze.Dated does.
const roundNow = policy => Math.max(nextRound(policy), Math.floor(Date.now() / 1000));

/** `safety` is the key's entry in the grid's list of how safe its keys are. */
export async function freezesOf(key, safety) {
  if (!safety || key.policyDocument === '0x') return null;
  const policy = jsonOf(key.policyDocument);
  const isListed = passkey => policy.passkeys.includes(`${passkey.identity} ${passkey.key} ${location.origin}`);
  const passkey = policy.passkeys && (await certified()).find(isListed);
  if (!passkey) return safety.freezes?.map(freezeNotice);

  const shown = stack();
  const draw = freezes => fill(shown, freezes.map(freezeNotice), row(button('Freeze', ask, { class: 'refusing' })));

  async function send({ reason }) {
    const signed = await freeze(passkey, key.key, roundNow(policy), reason);
    draw((await post(`/v1/clusters/${safety.clusters[0]}/freezes/${key.key}`, signed)).items);
    closeDialog();
  }

  const ask = () =>
    openDialog(
      'Freeze this key?',
      h('p', {}, 'It signs nothing until its quorum lifts that, and no earlier lift counts. This page can’t verify the holders’ receipts.'),
      form({ label: 'Freeze with your passkey', kind: 'danger' }, send, field('Reason', input('reason', REASON))),
    );
  draw(safety.freezes ?? []);
  return shown;
}
