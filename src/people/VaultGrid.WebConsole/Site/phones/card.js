// The phones that a key's policy lists, and the ways to add and to remove one.
import { post } from '../api.js';
import { keyPath, proposalForm } from '../approver/forms.js';
import { button, field, form, input, openDialog } from '../ui/controls.js';
import { copier } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { aside, notice, spread } from '../ui/layout.js';
import { qrCode } from '../ui/qr-code.js';
import { right, table } from '../ui/table.js';
import { code, said } from '../ui/text.js';
import { lastPasskey } from './passkey.js';

function invite(key) {
  async function makeLink(typed) {
    const { link, qrCode: rows } = await post(`${keyPath(key)}/phones/invite`, typed);
    return [
      qrCode(rows, 'Your link as a QR code'),
      field('Your link', input('link', { value: link, readonly: true })),
      spread(aside('Scan it with your phone within an hour.'), copier(link, 'the link')),
    ];
  }
  const address = input('origin', { type: 'url', required: true, autofocus: true, placeholder: 'https://' });
  const hint = 'Whoever controls that host can misuse your passkey.';
  openDialog('Enrol a phone', form('Make a link', makeLink, field('Address of the host for phones', address, hint)));
}

const breakable = origin => origin.split(/(?=[.:]\w)/).map(part => [h('wbr'), part]);
const described = ({ name, origin, code: digits }) => [
  h('p', {}, h('strong', {}, said(name))),
  aside(breakable(origin)),
  code(digits),
];

function remove(key, phone) {
  const ending = notice('warn', 'Once the quorum approves, the key’s open requests end: this phone may have approved them.');
  const path = `${keyPath(key)}/phones/remove`;
  openDialog('Remove this phone', proposalForm(path, { code: phone.code }, h('div', {}, described(phone)), ending));
}

export function phoneCard(key) {
  const columns = { Phone: described, Action: right(phone => button('Remove', () => remove(key, phone))) };

  // A link takes the key of the certificate, so a phone invites no other.
  const top = spread(h('h2', {}, 'Phones'), !lastPasskey() && button('Enrol a phone', () => invite(key)));
  return h('section', { class: 'card' }, top, table('Phones', key.phones, columns, 'The policy lists no phone.'));
}
