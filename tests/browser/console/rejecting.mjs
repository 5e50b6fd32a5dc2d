// Saying no, and what that does to the payments behind.
import assert from 'node:assert/strict';
import { approveAs, rest, shell, until } from '../grid.mjs';
import { assertOnFirstScreen, inspect, inspectLayout } from './inspect.mjs';
import {
  ACCOUNT,
  button,
  dialog,
  drop,
  follow,
  main,
  MARKUP,
  offered,
  open,
  order,
  page,
  press,
  runAs,
  sees,
  shown,
  step,
} from './page.mjs';

const STRANGER = '0x8617E340B3D01FA5F11F306F4090FD50E238070D';
const REASON = `${MARKUP} it's $(touch ran) \`touch ran\``;

step('a doubted payment that expires soon, and the one that it blocks, need somebody', async () => {
  const expires = new Date(Date.now() + 3 * 3600_000).toISOString().replace(/\.\d+/, '');
  const purpose = `urgent דחוף 1,000 ${'W'.repeat(90)} ${'pay today '.repeat(8)}`.trim();
  await order('doubted', { to: STRANGER, amount: '250000.123456', asset: 'USDC', purpose, expires });
  const { requestId } = await order('behind', {
    to: '0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC',
    purpose: 'rent, February',
  });
  for (const number of [1, 2]) await approveAs(number, requestId);
  await until(`${ACCOUNT}/payments/behind`, payment => payment.blockedBy);

  await open('');
  const needs = main.getByRole('list', { name: 'What needs you' }).getByRole('listitem');
  assert.match(
    await needs.filter({ hasText: 'Pay 250,000.123456 USDC' }).textContent(),
    /blocks 1 payment.*expires in 2 hours.*0 of 2/,
  );
  assert.match(await needs.filter({ hasText: '2 ETH to' }).textContent(), /payment doubted.*blocked/);
  await inspect('overview', { phone: true });
});

step('one touch rejects it, and the payment behind it becomes final', async () => {
  await follow('Pay 250,000.123456 USDC');
  await assertOnFirstScreen('doubted', [
    main.locator('h1'),
    main.getByText(STRANGER).first(),
    button('Approve'),
    button('Reject'),
  ]);
  await inspectLayout('doubted');
  await press('Reject');
  await page.keyboard.insertText(REASON);
  await inspect('reject');
  await page.keyboard.press('Enter');
  await sees(`Rejected by Treasurer (admin/1): “${REASON}”`);
  await sees('Payment dropped');
  assert.deepEqual(await offered(), []);
  await inspectLayout('rejected');
  await until(`${ACCOUNT}/payments/behind`, payment => payment.state === 'final');
});

step('without a passkey, Reject leads to a command and takes its file, and a change needs two rejections', async () => {
  shell(
    `vaultgrid key policy treasury --cluster 1 --quorum 1 --admin admin-1.pem --admin admin-2.pem --purpose fewer --out fewer.json`,
  );
  const { requestId } = JSON.parse(shell('vaultgrid request submit fewer.json --json'));
  await open(`request/${requestId}`);
  await main.getByRole('listitem').filter({ hasText: 'Quorum changed' }).getByText('from 2 to 1').waitFor();
  await assertOnFirstScreen('fewer', [
    main.getByText('Fewer approvals are enough'),
    button('Approve'),
    button('Reject'),
  ]);
  await press('Reject');
  await dialog.getByLabel('Reason').fill(REASON);
  runAs(3, await shown(requestId));
  await sees('Risk officer (admin/3) rejected');
  assert.equal(
    (await rest(`/v1/requests/${requestId}`)).rejections[0].reason,
    REASON,
    'the shell takes the reason as it is',
  );

  shell(await shown('request fetch'));
  const reject = await shown('.rejection');
  runAs(2, reject);
  await drop(reject.split(' ').at(-1));
  await sees('Request rejected');
  await inspectLayout('fewer');
});
