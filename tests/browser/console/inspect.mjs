// What every page must be: accessible, whole at each width, and free of other people's markup.
import assert from 'node:assert/strict';
import axe from 'axe-core';
import { page, settled } from './page.mjs';

const pictures = process.env.VAULTGRID_SCREENSHOTS;
const isThorough = process.env.SOAK === '1';

const PHONE = { width: 360, height: 640 };
const DESK = { width: 1440, height: 800 };

// Beside those two: the narrowest page with a side menu, and the widest screen.
const OTHER_WIDTHS = isThorough ? [480, 600, 768, 960, 1100, 1280, 1920] : [960, 1920];

/** Runs in the page. A word that is longer than any line may break, and an address breaks between its groups. */
function layoutFaults() {
  const faults = [];
  const root = document.querySelector('dialog[open]') ?? document.documentElement;
  if (root.scrollWidth > root.clientWidth) faults.push('it scrolls sideways');
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const text = texts.currentNode;
    if (!text.parentElement.checkVisibility() || text.parentElement.closest('.unseen, #skip, svg')) continue;
    const box = (text.parentElement.closest('.balances li, td, .card, dialog') ?? root).getBoundingClientRect();
    const mayBreak = text.parentElement.closest('.long, .command') && text.length > 26;
    for (const word of text.data.matchAll(/[\p{L}\p{N}]+([.,]\d+)*/gu)) {
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      const parts = [...range.getClientRects()];
      if (!mayBreak && parts.some(part => part.top > parts[0].bottom - 2)) faults.push(`“${word[0]}” breaks`);
      if (parts.some(part => part.right > box.right + 1)) faults.push(`“${word[0]}” overflows`);
    }
  }
  return faults;
}

async function violations() {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const found = await page.evaluate(
    async () => (await axe.run({ resultTypes: ['violations'], preload: false })).violations,
  );
  return found.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

async function look(name, size, colorScheme) {
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme });
  assert.deepEqual(await violations(), [], `${name}, ${colorScheme}, ${size.width} wide`);
}

async function photograph(name) {
  const fullPage = (await page.getByRole('dialog').count()) === 0;
  for (const size of [PHONE, DESK]) {
    await page.setViewportSize(size);
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({
        path: `${pictures}/${name}-${size.width}-${colorScheme}.png`,
        fullPage,
        caret: 'initial',
      });
    }
  }
}

export async function inspectLayout(name) {
  await settled();
  if (pictures) await photograph(name);
  assert.doesNotMatch(await page.locator('body').innerText(), /undefined|NaN|\bnull\b|\bfalse\b|\[object|Try again/);
  assert.equal(await page.locator('main, dialog').locator('img, b').count(), 0);
  for (const width of [PHONE.width, ...OTHER_WIDTHS, DESK.width]) {
    await page.setViewportSize({ ...DESK, width });
    assert.deepEqual(await page.evaluate(layoutFaults), [], `${name}, ${width} wide`);
  }
}

/** The accessibility checker is slow, so it sees each kind of page light at a desk, and only where asked dark on a phone. */
export async function inspect(name, { phone = false } = {}) {
  await inspectLayout(name);
  if (phone || isThorough) await look(name, PHONE, 'dark');
  await look(name, DESK, 'light');
}

/** Runs in the page: all of the element is on the screen, and nothing lies over it. */
function isInSight(element) {
  const isHit = ({ left, right, bottom }) =>
    element.contains(document.elementFromPoint((left + right) / 2, bottom - 2));
  return [...element.getClientRects()].every(box => box.top >= 0 && box.right <= innerWidth && isHit(box));
}

/** These locators are seen without scrolling, on a phone and at a desk. */
export async function assertOnFirstScreen(name, locators) {
  for (const size of [PHONE, DESK]) {
    await page.setViewportSize(size);
    await page.evaluate(() => scrollTo(0, 0));
    if (pictures) await page.screenshot({ path: `${pictures}/${name}-first-screen-${size.width}.png` });
    for (const locator of locators)
      assert.ok(await locator.evaluate(isInSight), `${locator} is out of sight at ${size.width}`);
  }
}
