// The reader of samples/README.md at the sample wallet's page. Prints the id of the request to approve, and ends when its payment is final.
// Arguments: the page's address, and optionally a directory for screenshots.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { chromium } from 'playwright-core';

const PATIENCE = 120_000;
const PAYEE = '0x8617E340B3D01FA5F11F306F4090FD50E238070D';
const MARKUP = '<img src=x onerror=alert(1)><b>rent</b>';
const address = new URL(process.argv[2]);
const pictures = process.argv[3];

async function statusOf(path, headers, body = { id: 'probe', to: PAYEE, amount: '1' }) {
  const options = { method: 'POST', headers: { 'content-type': 'application/json', ...headers }, signal: AbortSignal.timeout(PATIENCE) };
  const [response] = await once(request(new URL(path, address), options).end(JSON.stringify(body)), 'response');
  return response.resume().statusCode;
}

const authorization = `Bearer ${address.hash.slice(1)}`;
assert.equal(await statusOf('/api/preview', { authorization }), 200);
assert.equal(await statusOf('/api/preview', { authorization }, { id: null }), 400);
assert.equal(await statusOf('/API/payments', {}), 403);
for (const headers of [{}, { authorization: 'Bearer 0' }, { authorization, origin: 'https://other.example' }, { authorization, host: 'other.example' }])
  assert.equal(await statusOf('/api/payments', headers), 403);

const browser = await chromium.launch({
  executablePath: execSync('command -v chromium').toString().trim(),
  args: ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
try {
  const page = await browser.newPage({ viewport: { width: 800, height: 900 } });
  page.setDefaultTimeout(PATIENCE);
  const payments = page.getByRole('list', { name: 'Payments' });
  const press = name => page.getByRole('button', { name }).press('Enter');
  const sees = text => page.getByText(text).filter({ visible: true }).first().waitFor();
  const picture = name => pictures && page.screenshot({ path: `${pictures}/sample-wallet-${name}.png` });
  async function review(amount) {
    await page.getByLabel('Payee').fill(PAYEE);
    await page.getByLabel('Amount').fill(amount);
    await page.getByLabel('Asset').selectOption('USDC');
    await page.getByLabel('Purpose').fill(MARKUP);
    await press('Review');
  }

  await page.goto(address.href);
  await review('1,5');
  await sees('at most one point');
  await review('1.5');
  await sees(`Pay 1.5 USDC to ${PAYEE}?`);
  await picture('review');

  // The grid takes the order, its answer is lost, and the reader presses again.
  await page.evaluate(() => {
    const { fetch } = window;
    window.fetch = async (path, options) => {
      const response = await fetch(path, options);
      if (options.method !== 'POST') return response;
      window.fetch = fetch;
      throw new TypeError('lost');
    };
  });
  await press('Order payment');
  await sees('does not answer');
  await press('Order payment');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  console.log((await payments.getByText(/^request /).textContent()).split(' ')[1]);

  await review('7');
  await press('Order payment');
  await payments.getByRole('listitem').filter({ hasText: '7 USDC' }).getByRole('button', { name: 'Cancel' }).click();
  await sees(/^dropped$/);
  await payments.getByRole('listitem').filter({ hasText: '1.5 USDC' }).getByText(/^final$/).waitFor();
  await sees('999998.5 USDC');
  assert.deepEqual(await payments.locator('p').filter({ hasText: 'rent' }).allTextContents(), [MARKUP, MARKUP]);
  await picture('paid');
} finally {
  await browser.close();
}
