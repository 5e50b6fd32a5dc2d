// first-payment.mjs AMOUNT ADDRESS…: each administrator opens their approver's address, finds that payment in the inbox, and approves it.
// With VAULTGRID_PICTURE, the last one's page is photographed into that file.
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const browser = await chromium.launch({
  executablePath: execSync('command -v chromium', { encoding: 'utf8' }).trim(),
  args: ['--disable-gpu', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
const [amount, ...addresses] = process.argv.slice(2);
const page = await browser.newPage({ viewport: { width: 1100, height: 720 } });
page.setDefaultTimeout(120_000);
const button = name => page.getByRole('button', { name, exact: true });

try {
  for (const address of addresses) {
    await page.goto(address);
    await page.getByRole('link', { name: new RegExp(`^Pay\\s*${amount}`) }).first().click();
    await button('Approve').waitFor();
    if (process.env.VAULTGRID_PICTURE) await page.screenshot({ path: process.env.VAULTGRID_PICTURE });
    await button('Approve').click();
    await button('Sign approval').click();
    await page.getByRole('link', { name: 'Back to your inbox' }).waitFor();
  }
} catch (failure) {
  console.log(await page.locator('body').innerText());
  throw failure;
} finally {
  await browser.close();
}
