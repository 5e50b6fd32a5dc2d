// The README's picture: a desk's morning on the grid that eng/picture has started, as the console's overview shows it.
import assert from 'node:assert/strict';
import { openBrowser } from './chromium.mjs';
import { approveAs, chain, enact, localConsole, rest, shell, until } from './grid.mjs';

const ACCOUNTS = '/v1/wallet/accounts';
const PAYEES = {
  'acme-hosting': '0x8617E340B3D01FA5F11F306F4090FD50E238070D',
  'cold-storage': '0x52908400098527886E0F7030069857D2E4169EE7',
};

async function order(account, members) {
  const payment = await rest(`${ACCOUNTS}/${account}/payments`, members);
  assert.ok(payment.requestId, payment.detail);
  return payment.requestId;
}

for (const [name, address] of Object.entries(PAYEES)) {
  shell(`vaultgrid wallet book add treasury ${address} --name ${name} --purpose 'a new payee' --out ${name}.json`);
  await enact(name);
}

shell(`vaultgrid rights show --out rights.txt
  echo 'grant all to client/local on grid' >> rights.txt
  vaultgrid rights change rights.txt --purpose 'the desk' --out rights.json`);
await enact('rights');

shell(`vaultgrid wallet open payouts --chain local --cluster 1 --key treasury --path "m/44'/60'/0'/0/1"`);
const { address } = await rest(`${ACCOUNTS}/payouts`);
await chain('eth_sendTransaction', { to: address, value: `0x${(125n * 10n ** 17n).toString(16)}` });
await until(`${ACCOUNTS}/payouts/balances`, balances => JSON.stringify(balances).includes('12.5'));

const invoice = { id: 'invoice-17', to: 'acme-hosting', amount: '12500', asset: 'USDC', purpose: 'hosting, January' };
await approveAs(1, await order('treasury', invoice));
await order('payouts', { id: 'to-cold-3', to: 'cold-storage', amount: '8', purpose: 'above the limit for hot funds' });

const browser = await openBrowser();
try {
  const [page] = browser.pages();
  await page.setViewportSize({ width: 1100, height: 760 });
  await page.goto(localConsole.href);
  for (const text of ['acme-hosting', 'cold-storage', '12.5']) await page.getByText(text).first().waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.screenshot({ path: process.env.VAULTGRID_PICTURE });
} finally {
  await browser.close();
}
