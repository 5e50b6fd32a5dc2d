// The one page that all steps use, and what a person does with it.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { openBrowser } from '../chromium.mjs';
import { hex, origin, rest, shell } from '../grid.mjs';

export const MARKUP = '<img src=x onerror=alert(1)><b>invoice</b> &amp; 17';
export const PAYEE = '0x52908400098527886E0F7030069857D2E4169EE7';
export const ACCOUNT = '/v1/wallet/accounts/treasury';

const browser = await openBrowser();
after(() => browser.close());

export const [page] = browser.pages();
export const main = page.locator('main');
export const dialog = page.getByRole('dialog');

/** What earlier steps leave for later ones. */
export const day = {};

/** Errors of the page's scripts, and what the browser refused them. */
export const faults = [];
page.on('pageerror', error => faults.push(error.message));
page.on('console', message => /Content Security|Trusted/.test(message.text()) && faults.push(message.text()));

const content = page.locator('main, dialog');

export const button = name => page.getByRole('button', { name, exact: true });
export const sees = text => content.getByText(text).filter({ visible: true }).first().waitFor();
export const press = name => button(name).press('Enter');
export const choose = file => content.locator('input[type=file]').setInputFiles(file);
export const shown = words => content.locator('.command', { hasText: words }).first().textContent();
export const settled = () => page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));

export async function navigate(how) {
  const before = await main.locator(':scope > *').first().elementHandle();
  await how();
  await page.waitForFunction(element => !element.isConnected, before);
  await settled();
}

export async function open(path) {
  const address = `${origin}/console#/${path}`;
  if (page.url() !== address) return navigate(() => page.goto(address));
  await page.reload();
  await main.locator('h1').waitFor();
  await settled();
}

export const follow = name => navigate(() => page.getByRole('link', { name }).first().press('Enter'));

/** The names of the buttons that answer a request or change a payment, in the page's order. */
export const offered = () =>
  main.getByRole('button', { name: /^(Approve|Reject|Carry it out|Speed up|Cancel payment)/ }).allTextContents();

export async function drop(file) {
  const dataTransfer = await page.evaluateHandle(
    text => {
      const dragged = new DataTransfer();
      dragged.items.add(new File([text], 'dragged'));
      return dragged;
    },
    readFileSync(file, 'utf8'),
  );
  await content.locator('.drop').dispatchEvent('drop', { dataTransfer });
}

/** Runs a command of the page on an administrator's machine. */
export const runAs = (number, line) =>
  shell(`${line.replaceAll(' admin.', ` admin-${number}.`)} --admin-passphrase-file passphrase --yes`);

/** Orders a payment as a program does. */
export async function order(id, members) {
  const payment = await rest(`${ACCOUNT}/payments`, { id, to: PAYEE, amount: '2', fillGaps: true, ...members });
  assert.ok(payment.requestId, payment.detail);
  return payment;
}

/** Files a request once more under another id, and returns that. */
export async function fileAnother(like = day.payment, changes = {}) {
  const requestId = randomUUID();
  const members = JSON.parse(Buffer.from((await rest(`/v1/requests/${like}`)).request.slice(2), 'hex'));
  await rest('/v1/requests', { request: hex(Buffer.from(JSON.stringify({ ...members, ...changes, requestId }))) });
  return requestId;
}

/** During the work, the page gets these answers to calls such as 'GET /v1/grid'. One with a `status` is a refusal. */
export async function answering(answers, work) {
  await page.evaluate(prepared => {
    const { fetch } = window;
    window.restoreFetch = () => (window.fetch = fetch);
    window.fetch = async (path, options) => {
      const answer = prepared[`${options.method} ${path}`];
      return answer ? Response.json(answer, { status: answer.status ?? 200 }) : fetch(path, options);
    };
  }, answers);
  try {
    await work();
  } finally {
    await page.evaluate(() => restoreFetch());
  }
}

let hasFailed = false;

export function step(name, work) {
  test(name, async context => {
    if (hasFailed) return context.skip();
    try {
      await work();
      assert.deepEqual(faults, []);
    } catch (failure) {
      hasFailed = true;
      console.log(faults, await page.locator('body').innerText());
      throw failure;
    }
  });
}
