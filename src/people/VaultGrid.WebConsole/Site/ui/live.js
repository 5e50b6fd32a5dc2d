// Parts of a page that keep themselves up to date.
import { fill, focusPage, h } from './dom.js';
import { empty, failure, notice, stack } from './layout.js';

const FOCUSABLE = 'a, button, summary, [tabindex]';

const nameOf = control => [control.tagName, control.href ?? control.ariaLabel ?? control.textContent].join();

function replace(region, nodes) {
  const unfolded = [...region.querySelectorAll('details')].map(fold => fold.open);
  fill(region, nodes);
  for (const [place, fold] of region.querySelectorAll('details').entries()) fold.open = unfolded[place];
}

function redraw(region, nodes) {
  const focused = region.contains(document.activeElement) && document.activeElement;
  if (!focused) return replace(region, nodes);
  const alike = () => [...region.querySelectorAll(FOCUSABLE)].filter(control => nameOf(control) === nameOf(focused));
  const place = alike().indexOf(focused);
  replace(region, nodes);
  const successor = alike()[place];
  if (successor) successor.focus({ preventScroll: true });
  else focusPage();
}

/**
 * A region that asks again until its page is left, and is replaced only where it would look different; the keyboard keeps its place.
 * `draw` gets the answer and the region's refresh(), which asks at once.
 */
export async function live(left, ask, draw, everyMs = 5000) {
  const trouble = h('div', { role: 'status' });
  const region = stack();
  let shown;
  let asked = 0;

  async function update() {
    const turn = ++asked;
    const data = await ask();
    if (turn !== asked || left.aborted) return;
    const drawn = h('div', {}, draw(data, refresh));
    const markup = drawn.innerHTML;
    if (markup !== shown) redraw(region, [...drawn.childNodes]);
    shown = markup;
    fill(trouble);
  }

  function complain(problem) {
    const since = new Date().toLocaleTimeString('en-GB');
    if (!trouble.firstChild) fill(trouble, notice('warn', `Not up to date since ${since}. ${problem.message}`));
  }

  const refresh = () => update().catch(complain);

  async function tick() {
    if (left.aborted) return;
    if (!document.hidden) await refresh();
    setTimeout(tick, everyMs);
  }

  await update();
  setTimeout(tick, everyMs);
  return Object.assign(stack(trouble, region), { refresh });
}

/** Holds the place of something slow, such as what a chain's nodes have to say, so that the rest of the page doesn't wait. */
export function later(content, meanwhile = empty('Loading…')) {
  const place = h('div', { class: 'stack', 'aria-busy': 'true' }, meanwhile);
  content.catch(failure).then(arrived => {
    fill(place, arrived).ariaBusy = null;
  });
  return place;
}
