// Where an administrator's link leads their phone: it makes a passkey, and asks the quorum to list it.
import { post } from '../api.js';
import { lastPasskey, makePasskey } from '../phones/passkey.js';
import { action } from '../ui/controls.js';
import { fill, focusPage, h } from '../ui/dom.js';
import { aside, card, facts, heading, linkButton, notice, row, stack } from '../ui/layout.js';
import { said } from '../ui/text.js';

const waiting = filed => [
  notice('good', 'The request is in the administrators’ inboxes.'),
  h('p', {}, 'Tell them this code, in person or by voice. Their request must show the same.'),
  h('p', {}, h('strong', {}, filed.code)),
  aside('Once the quorum has approved, this phone can sign in.'),
  row(linkButton('', 'Go to sign-in', 'primary')),
];

export default async function ({ args: [invitation] }) {
  const invited = await post('/console/api/phone/invitation', { invitation });
  const known = lastPasskey()?.identity === invited.identity && lastPasskey();
  const steps = stack(
    known && action('Use this phone’s passkey', () => enrol(known)),
    action('Make a passkey', async () => enrol(await makePasskey(invited)), known ? '' : 'primary'),
  );
  async function enrol({ publicKey }) {
    fill(steps, waiting(await post('/console/api/phone/enrol', { invitation, publicKey })));
    focusPage();
  }
  return [
    heading('Enrol this phone', 'Its passkey will count as your own key.'),
    card('Your passkey', facts({ For: said(invited.name), Key: said(invited.key), At: location.host }), steps),
  ];
}
