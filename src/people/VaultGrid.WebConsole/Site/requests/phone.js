// What a phone is told where it has no passkey that counts. It can run no command, so it gets the way to a passkey, or to a computer.
import { h } from '../ui/dom.js';
import { aside, link, linkButton, notice, row } from '../ui/layout.js';
import { paymentPage } from '../wallet/payments.js';

const toComputer = verb =>
  `To ${verb} this request now, open it in the console on the computer that has your own key.`;

/** Why no new passkey would help; nothing where one would. */
function obstacle({ reading }, { mayFile, isListed }) {
  if (reading.action !== 'sign') return 'Passkeys count for signatures only, and this request asks for something else.';
  if (!reading.isRead || !reading.policy) return 'The console can’t read all of this request, so it offers no passkey.';
  if (!mayFile) return 'Your rights don’t let this browser send an answer: that takes the right ‘file’.';
  return isListed && 'The administrator of this device’s passkey has answered already, and counts once.';
}

function steps({ reading, passkeys }) {
  const listing = `Ask the administrators of the key ${reading.policy.keyId} to list the passkey in its policy.`;
  if (passkeys.length > 0)
    return h('p', {}, 'This device has a passkey, but the key’s policy doesn’t list it for this console. ', listing);
  const all = [
    'On the Passkeys page, make a passkey and download its public key.',
    'Send that file to the officer who keeps the Admin CA. You get a certificate back.',
    'Choose the certificate’s file on the Passkeys page.',
    listing,
  ];
  return [
    h('p', {}, 'This device needs a passkey to approve or reject. You set it up once:'),
    h(
      'ol',
      { class: 'steps', 'aria-label': 'How to get a passkey' },
      all.map(words => h('li', {}, words)),
    ),
  ];
}

const cancelling = ({ payment }) =>
  payment && !payment.batch && aside('You can also ', link(paymentPage(payment), 'cancel the payment'), ', which takes no key.');

/**
 * The title and the content of the dialog. `verb` is approve or reject. `standing` says whether the user `mayFile` and `mayPay`,
 * and whether the policy has listed one of this browser's passkeys (`isListed`).
 */
export function phoneAdvice(request, verb, standing) {
  const why = obstacle(request, standing);
  const otherWay = verb === 'reject' && standing.mayPay && cancelling(request);
  if (why) return ['This takes your own key', h('p', {}, why), h('p', {}, toComputer(verb)), otherWay];
  return [
    'Get a passkey',
    steps(request),
    notice('warn', 'Listing a passkey ends the key’s open requests, this one too. ', toComputer(verb)),
    otherWay,
    row(linkButton('passkeys', 'Go to Passkeys', 'primary')),
  ];
}
