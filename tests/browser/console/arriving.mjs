// Getting in, and enrolling a security key.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { plugInSecurityKey } from '../chromium.mjs';
import { approveAs, localConsole, origin, shell } from '../grid.mjs';
import { inspect } from './inspect.mjs';
import { button, choose, day, follow, main, offered, open, page, press, sees, shown, step } from './page.mjs';

step('the address that grid up prints lets a browser in, and no other does', async () => {
  await page.goto(`${localConsole.origin}/console`);
  await sees('caller.unauthenticated');
  await page.goto(localConsole.href);
  await sees('What needs you');
  assert.doesNotMatch(page.url(), /token/);
});

step('a browser with a client’s certificate gets in, and the keyboard leads everywhere', async () => {
  await page.goto(`${origin}/console`);
  await sees('Nodes that do not answer');
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  assert.equal(await page.locator(':focus').textContent(), 'Overview');
  await follow('Passkeys');
  assert.equal(await page.locator('h1:focus').textContent(), 'Passkeys');
});

step('a security key is enrolled with the commands that the page shows', async () => {
  await plugInSecurityKey(page);
  await page.getByLabel('Your number').fill('1');
  await press('Make a passkey');
  const [download] = await Promise.all([page.waitForEvent('download'), press('Download public key')]);
  await download.saveAs(download.suggestedFilename());
  day.passkey = download.suggestedFilename().replace('.pub', '');
  shell(await shown('ca issue'));
  await choose(['client.pem', `${day.passkey}.pem`]);
  await sees('certificate.role');
  shell(await shown('key passkeys'));
  shell(await shown('request submit'));
  await inspect('passkeys');
});

step('a change of a policy shows its differences, and can be carried out only once it has its approvals', async () => {
  const { requestId } = JSON.parse(readFileSync(`${day.passkey}.json`));
  await open(`request/${requestId}`);
  const changes = await main.getByRole('list', { name: 'What changes' }).getByRole('listitem').allTextContents();
  assert.match(changes.join('\n'), new RegExp(`^Passkey addedvaultgrid://admin/1 0x\\w{64} ${origin}$`, 'm'));
  assert.doesNotMatch(await main.innerText(), /ethereum-transaction/, 'what stays is folded away');
  await sees('2 more approvals needed');
  assert.deepEqual(await offered(), ['Approve', 'Reject']);
  await main.getByText('Technical details').press('Enter');

  await approveAs(1, requestId);
  await sees('Treasurer (admin/1) approved');
  await sees('Controller (admin/2) not yet');
  await sees('1 more approval needed');
  await sees('for signatures, once 1 approved with their own keys');
  assert.equal(await page.locator(':focus').textContent(), 'Technical details', 'news leaves the keyboard where it is');
  await inspect('change');

  await approveAs(2, requestId);
  await button('Carry it out').dblclick();
  await sees('Request done');
  assert.deepEqual(await offered(), []);
});
