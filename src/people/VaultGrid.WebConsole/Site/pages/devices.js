// Registers devices in the key registry. The key manager keeps no applications, so one goes on by asking again.
import { post } from '../api.js';
import { field, form, input } from '../ui/controls.js';
import { command } from '../ui/copy.js';
import { aside, card, facts, heading, notice } from '../ui/layout.js';
import { address, said } from '../ui/text.js';
import { time } from '../ui/time.js';

const answers = {
  unproven: ({ identity, challenge, refusal }) => [
    notice(
      'warn',
      `Prove that you control ${identity}: publish the challenge, then ask again. It is valid until the end of tomorrow (UTC).`,
    ),
    facts({
      Challenge: said(challenge.value),
      'As a line of the file': said(challenge.url),
      'Or as the TXT record': said(challenge.record),
    }),
    aside(said(refusal.detail)),
  ],
  unpaid: ({ payment }) => [
    notice('warn', 'Pay the registration fee: send this transaction from any wallet, then ask again.'),
    facts({
      Chain: payment.chain,
      To: address(payment.to),
      Amount: `${payment.amount} ETH`,
      Data: address(payment.data),
    }),
  ],
  issued: ({ token, expires }) =>
    /^[\w.-]+$/.test(token)
      ? [
          notice('good', 'Run this on the device, or on its gateway, before ', time(expires), '.'),
          command(`vaultgrid dpk register ${token}`),
        ]
      : notice('bad', 'The key manager answered with something that is not a registration token.'),
  listed: ({ identity }) => notice('good', `${identity} is listed in the registry.`),
};

async function register(registration) {
  const status = await post('/v1/dpk/registrations', registration);
  return answers[status.state](status);
}

export default () => [
  heading(
    'Devices',
    'Devices find each other’s public keys in a registry on a blockchain. Each needs a registration token to enter it.',
  ),
  card(
    '1. Install the module on the device',
    command('vaultgrid dpk install --network network.json'),
    aside(
      'It prints the device’s identity and wallet. Its help says how to use a domain name or an IP address instead of a new UUID.',
    ),
  ),
  card(
    '2. Get its registration token',
    form(
      'Ask for a registration token',
      register,
      field('Identity', input('identity', { required: true }), 'A UUID, a domain name or an IP address.'),
      field('Wallet of the device or its gateway', input('wallet', { required: true, placeholder: '0x…' })),
    ),
  ),
];
