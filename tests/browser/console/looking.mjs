// The pages that tell of the grid, and requests that are no plain payment.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { origin, rest, serving, shell } from '../grid.mjs';
import { assertOnFirstScreen, inspect } from './inspect.mjs';
import { ACCOUNT, button, follow, main, MARKUP, open, PAYEE, press, sees, shown, step } from './page.mjs';

step('addresses and public keys are marked as not verified', async () => {
  await follow('Wallet');
  await sees('Not verified here. Check it with vaultgrid wallet show treasury.');
  await follow('treasury');
  await sees('Not verified here. Check it with vaultgrid wallet show treasury.');
  await follow('Keys');
  await follow('reserve');
  await sees('Not verified here. Check it with vaultgrid hsm getpk reserve.');
});

step('history, keys, nodes and sessions are shown, with who failed', async () => {
  const tour = [
    ['requests', ['Requests'], MARKUP],
    ['wallet', ['Wallet'], 'eip155:31337'],
    ['account', ['treasury'], MARKUP],
    ['keys', ['Keys'], '1 passkey'],
    ['key', ['treasury'], origin],
    ['shared-key', ['Keys', 'reserve'], 'Versions of its shares'],
    ['clusters', ['Clusters'], 'detached'],
    ['sessions', ['Sessions'], 'Signing: ed25519'],
    ['ceremony', ['Ceremony: refresh'], '4/1 silent'],
    ['session', ['Sessions', 'Signing: threshold'], 'Attempt 1'],
  ];
  for (const [name, links, text] of tour) {
    for (const link of links) await follow(link);
    await sees(text);
    if (name === 'sessions') await sees('Node 4/1');
    await inspect(name);
  }
});

step('a call that only looks like an allowance, and a text with a tab, show their words', async () => {
  async function file(name, order) {
    shell(
      `vaultgrid request new ${order} --cluster 1 --key treasury --path m/44h/60h/0h/0/0 --purpose ${name} --out ${name}.json`,
    );
    shell(`vaultgrid request submit ${name}.json`);
    await open(`request/${JSON.parse(readFileSync(`${name}.json`)).requestId}`);
  }
  const spender = '0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC';
  const data = `0x095ea7b3${spender.slice(2).padStart(64, '0')}${'f'.repeat(64)}8021`;
  writeFileSync(
    'tagged.tx',
    JSON.stringify({ chainId: 1, nonce: 0, to: `0x${'11'.repeat(20)}`, data, gas: 90000, gasPrice: 2e9 }),
  );
  await file('tagged', 'sign-ethereum --transaction tagged.tx');
  await sees(`It looks like this: UNLIMITED: lets ${spender} take`);
  await sees('Warning: If it does what it looks like: UNLIMITED APPROVAL');
  await inspect('guess', { phone: true });

  writeFileSync('text.txt', `Hello\t${MARKUP}`);
  await file('text', 'sign-personal --in text.txt');
  await sees(`Hello\\u{9}${MARKUP}`);
});

step('a batch shows its totals first, and its buttons before its last payout', async () => {
  const payouts = Array.from({ length: 12 }, (_, place) => ({
    id: `salary-${place}`,
    to: PAYEE,
    amount: `${1000 + place}`,
    asset: 'USDC',
  }));
  const batch = await rest(`${ACCOUNT}/batches`, { id: 'salaries', purpose: 'salaries, March', payouts });
  assert.ok(batch.requestId, batch.detail);
  await open(`request/${batch.requestId}`);
  await assertOnFirstScreen('batch', [
    main.getByRole('heading', { name: 'Pay 12,066 USDC in 12 payouts' }),
    button('Approve'),
    button('Reject'),
  ]);
  assert.equal(await main.getByRole('list', { name: 'Payouts' }).getByRole('listitem').count(), 12);
  await inspect('batch');
});

step('the audit log is verified', async () => {
  await follow('Audit log');
  await press('Verify the log');
  await sees(/\d\d entries verified/);
  await inspect('audit');
});

step('a device is told what is missing, and registers with the command on the page', async () => {
  const { identity, wallet, manage } = JSON.parse(readFileSync('device.json'));
  async function ask(name, answer) {
    await main.getByLabel('Identity').fill(name);
    await press('Ask for a registration token');
    await sees(answer);
  }
  await follow('Devices');
  await main.getByLabel('Wallet').fill(wallet);
  await ask(identity, 'dpk.unreachable');
  await serving(manage, async () => {
    await ask(MARKUP, 'input.malformed');
    await ask('pump.example', 'Prove that you control pump.example');
    await ask(randomUUID(), '0.01 ETH');
    await ask(identity, 'Run this on the device');
    await inspect('devices');
    shell(await shown('dpk register'));
    await ask(identity, 'is listed');
  });
});
