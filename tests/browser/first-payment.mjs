// The first day's end: each administrator opens their approver's address, finds the first payment in the inbox, and approves it.
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const browser = await chromium.launch({
  executablePath: execSync('command -v chromium', { encoding: 'utf8' }).trim(),
  args: ['--disable-gpu', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
const page = await browser.newPage();
page.setDefaultTimeout(120_000);
const button = name => page.getByRole('button', { name, exact: true });

try {
  for (const address of process.argv.slice(2)) {
    await page.goto(address);
    await page.getByRole('link', { name: /^Pay\s*0\.001/ }).first().click();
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
