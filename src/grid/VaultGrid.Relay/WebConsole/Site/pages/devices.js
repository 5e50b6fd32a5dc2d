// Registers devices in the key registry. The key manager keeps no applications, so one goes on by asking again.
import { post } from '../api.js';
import { h } from '../dom.js';
import { aside, card, code, command, facts, field, form, heading, notice, time } from '../parts.js';

const input = (name, placeholder) => h('input', { name, placeholder, required: true, autocomplete: 'off', spellcheck: 'false' });

const answers = {
  unproven: ({ identity, challenge, refusal }) => [
    notice('warn', `Prove that you control ${identity}: publish the challenge, then ask again. It is valid until the end of tomorrow (UTC).`),
    facts({ 'Challenge': code(challenge.value), 'As a line of the file': code(challenge.url), 'Or as the TXT record': code(challenge.record) }),
    aside(refusal.detail),
  ],
  unpaid: ({ payment }) => [
    notice('warn', 'Pay the fee: send this transaction from any wallet, then ask again.'),
    facts({ Chain: payment.chain, To: code(payment.to), Amount: `${payment.amount} ETH`, Data: code(payment.data) }),
  ],
  issued: ({ token, expires }) => /^[\w.-]+$/.test(token)
    ? [notice('good', 'Run this on the device, or on its gateway, before ', time(expires), '.'), command(`vaultgrid dpk register ${token}`)]
    : notice('bad', 'The key manager answered with something that is not a token.'),
  listed: ({ identity }) => notice('good', `${identity} is listed in the registry.`),
};

async function register(registration) {
  const status = await post('/v1/dpk/registrations', registration);
  return answers[status.state](status);
}

export default () => [
  heading('Devices', 'Devices find each other’s public keys in a registry on a blockchain. Each needs a token to enter it.'),
  card('1. Install the module on the device',
    command('vaultgrid dpk install --network network.json'),
    aside('It prints the device’s identity and wallet. Add --identity to use a domain name or an IP address instead of a new UUID.')),
  card('2. Get its token',
    form('Ask for a token', register,
      field('Identity', input('identity', 'UUID, domain name or IP address')),
      field('Wallet of the device or its gateway', input('wallet', '0x…')))),
];
