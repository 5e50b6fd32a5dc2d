import { fill, h } from './dom.js';
import { notice } from './parts.js';

const FOCUSABLE = 'a, button, summary, [tabindex]';

function redraw(region, nodes) {
  const focused = document.activeElement;
  const alike = () => [...region.querySelectorAll(FOCUSABLE)].filter(each => each.tagName === focused.tagName && each.href === focused.href);
  const place = alike().indexOf(focused);
  fill(region, nodes);
  alike()[place]?.focus({ preventScroll: true });
}

/**
 * A region that asks again until its page is left, and is replaced only where it would look different; the keyboard keeps its place.
 * Its refresh() asks at once.
 */
export async function live(left, ask, draw, everyMs = 5000) {
  const [trouble, region] = [h('div', { role: 'status' }), h('div', { class: 'stack' })];
  let shown, asked = 0;

  async function update() {
    const turn = ++asked;
    const data = await ask();
    if (turn !== asked || left.aborted) return;
    const drawn = h('div', {}, draw(data));
    const markup = drawn.innerHTML;
    if (markup !== shown) redraw(region, [...drawn.childNodes]);
    shown = markup;
    fill(trouble);
  }

  const refresh = () => update().catch(problem => {
    if (!trouble.firstChild) fill(trouble, notice('warn', `Not up to date since ${new Date().toLocaleTimeString()}. ${problem.message}`));
  });

  async function tick() {
    if (left.aborted) return;
    if (!document.hidden) await refresh();
    setTimeout(tick, everyMs);
  }

  await update();
  setTimeout(tick, everyMs);
  return Object.assign(h('div', { class: 'stack' }, trouble, region), { refresh });
}
