// Renders the Mermaid blocks of pages in Chromium, without a network, and fails on one that doesn't draw or can't be read.
// node diagrams.mjs PAGE…; with PICTURES=DIR it leaves a picture of each there.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { chromium } from 'playwright-core';

// The column of text on GitHub. Wider diagrams shrink, and below two thirds of their size nobody can read them.
const COLUMN = 830;
const WIDEST = COLUMN * 1.5;
const { PICTURES } = process.env;

function diagramsOf(file) {
  const text = readFileSync(file, 'utf8');
  return [...text.matchAll(/^ *```mermaid\n(.*?)^ *```$/gms)].map((block) => ({
    place: `${basename(file)}:${text.slice(0, block.index).split('\n').length}`,
    source: block[1],
  }));
}

// Runs in the browser.
async function draw(source) {
  const { svg } = await mermaid.render('diagram', source);
  document.body.innerHTML = svg;
  const picture = document.querySelector('svg');
  const texts = [...picture.querySelectorAll('g.edgeLabel, g.node')].filter((part) => part.textContent.trim());
  const touch = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const overlaps = texts.flatMap((part, at) =>
    texts
      .slice(0, at)
      .filter((other) => touch(part.getBoundingClientRect(), other.getBoundingClientRect()))
      .map((other) => `'${part.textContent}' covers '${other.textContent}'`),
  );
  return { width: picture.viewBox.baseVal.width, title: picture.querySelector('title')?.textContent, overlaps };
}

const browser = await chromium.launch({
  executablePath: execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
  args: ['--disable-background-networking', '--disable-component-update', '--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND'],
});
try {
  const page = await browser.newPage({ offline: true, viewport: { width: COLUMN, height: 900 } });
  await page.addScriptTag({ path: createRequire(import.meta.url).resolve('@mermaid-js/tiny') });
  await page.evaluate(() => mermaid.initialize({ startOnLoad: false }));

  for (const { place, source } of process.argv.slice(2).flatMap(diagramsOf)) {
    try {
      await page.evaluate(() => document.body.replaceChildren());
      const { width, title, overlaps } = await page.evaluate(draw, source);
      if (PICTURES) await page.locator('svg').screenshot({ path: join(PICTURES, `${place.replace(':', '-')}.png`) });
      if (!title) throw new Error('give it an accTitle, for screen readers');
      if (width > WIDEST) throw new Error(`it is ${Math.round(width)} pixels wide, and readable up to ${WIDEST}`);
      if (overlaps.length > 0) throw new Error(overlaps.join(', '));
      console.log(`drew ${title}`);
    } catch (error) {
      console.error(`${place}: ${error.message}`);
      process.exitCode = 1;
    }
  }
} finally {
  await browser.close();
}
