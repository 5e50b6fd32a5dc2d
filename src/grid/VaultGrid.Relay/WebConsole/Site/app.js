// The frame: menu, appearance, and the page that the address names.
import { get, takeToken } from './api.js';
import { announce, fill, h } from './dom.js';
import { icon } from './icons.js';
import { live } from './live.js';
import { failure, heading, who } from './parts.js';
import { routes } from './routes.js';

const [main, nav, menu, theme, skip, caller] = ['main', 'nav', '#menu', '#theme', '#skip', '#caller'].map(name => document.querySelector(name));
const focusPage = () => main.querySelector('h1')?.focus();

// Parts of the address become parts of calls' paths, so a link must not be able to lead them elsewhere.
const isName = part => /^\w[\w.-]*$/.test(part);

let visit;

async function pageOf(route, args, query, left) {
  if (!route || !args.every(isName)) return heading('No such page', 'Choose one from the menu.');
  try {
    if (!caller.firstChild) fill(caller, 'Signed in as', h('strong', {}, who(await get('/console/api/caller'))));
    const { default: page } = await route.load();
    return await page({ args, query, live: live.bind(null, left) });
  } catch (problem) {
    return [heading(route.title), failure(problem), h('p', {}, h('button', { type: 'button', onclick: show }, 'Try again'))];
  }
}

async function show(event) {
  takeToken();
  visit?.abort();
  const { signal } = visit = new AbortController();
  const [path, query] = location.hash.slice(2).split('?');
  const [name, ...args] = path.split('/');
  const route = routes.find(each => each.path === name);
  for (const link of nav.children) link.ariaCurrent = link.hash === `#/${route?.under ?? name}` ? 'page' : null;
  menu.ariaExpanded = 'false';
  main.ariaBusy = 'true';
  announce('');

  const page = await pageOf(route, args, new URLSearchParams(query), signal);
  if (signal.aborted) return;
  fill(main, page).ariaBusy = 'false';
  document.title = `${main.querySelector('h1').textContent} · VaultGrid`;
  if (event) focusPage();
}

function applyTheme(name) {
  document.documentElement.dataset.theme = theme.value = name;
  localStorage.setItem('theme', name);
}

fill(nav, routes.filter(route => route.icon).map(route => h('a', { href: `#/${route.path}` }, icon(route.icon), route.title)));
applyTheme(localStorage.getItem('theme') ?? '');
theme.addEventListener('change', () => applyTheme(theme.value));
menu.addEventListener('click', () => { menu.ariaExpanded = String(menu.ariaExpanded !== 'true'); });
skip.addEventListener('click', focusPage);
addEventListener('hashchange', show);
show();
