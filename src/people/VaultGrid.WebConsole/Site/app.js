// The frame: menu, appearance, and the page that the address names.
import { get, takeToken } from './api.js';
import { isApprover } from './host.js';
import { signInPage } from './phones/sign-in.js';
import { rightsOf } from './rights.js';
import { routes } from './routes.js';
import { button, closeDialog } from './ui/controls.js';
import { announce, fill, focusPage, h } from './ui/dom.js';
import { icon } from './ui/icons.js';
import { failure, heading, row } from './ui/layout.js';
import { live } from './ui/live.js';
import { who } from './ui/text.js';

const main = document.querySelector('main');
const nav = document.querySelector('nav');
const menu = document.getElementById('menu');
const theme = document.getElementById('theme');

// Parts of the address become parts of calls' paths, so a link must not be able to lead them elsewhere.
const isName = part => /^[\w-][\w.-]*$/.test(part);
const isOffered = (route, rights) => route.isFor?.(rights) ?? true;

let visit;

function drawMenu(rights, current) {
  function entry({ path, icon: shape, title }) {
    const isCurrent = path === (current.under ?? current.path);
    return h('a', { href: `#/${path}`, 'aria-current': isCurrent && 'page' }, icon(shape), title);
  }
  fill(nav, routes.filter(route => route.icon && isOffered(route, rights)).map(entry));
}

// Asked at each page, since rights change.
async function signIn() {
  const granted = isApprover ? { grants: [] } : get('/v1/rights');
  const [caller, { grants }] = await Promise.all([get('/console/api/caller'), granted]);
  fill(document.getElementById('caller'), 'Signed in as', h('strong', {}, who(caller)));
  return { caller, rights: rightsOf(grants) };
}

async function pageOf(route, args, query, left) {
  try {
    const user = route?.isOpen ? {} : await signIn();
    if (left.aborted) return null;
    drawMenu(user.rights, route ?? {});
    if (!route || !args.every(isName)) return heading('No such page', 'Choose one from the menu.');
    if (!isOffered(route, user.rights)) return heading(route.title, 'Your rights don’t cover this page.');
    const { default: page } = await import(`./pages/${route.page}.js`);
    return await page({ ...user, args, query, live: live.bind(null, left) });
  } catch (problem) {
    if (problem.needs === 'sign-in') return signInPage();
    return [heading(route?.title ?? 'VaultGrid'), failure(problem), row(button('Try again', show))];
  }
}

async function show(event) {
  takeToken();
  visit?.abort();
  visit = new AbortController();
  const { signal } = visit;
  const [path, query] = location.hash.slice(2).split('?');
  const [name, ...args] = path.split('/');
  const route = routes.find(each => each.path === name);
  menu.ariaExpanded = 'false';
  main.ariaBusy = 'true';

  // The page that is left stays in sight for a moment, and its Approve is for another request than the address names.
  main.inert = true;
  closeDialog();
  announce('');

  const page = await pageOf(route, args, new URLSearchParams(query), signal);
  if (signal.aborted) return;
  fill(main, page).ariaBusy = 'false';
  main.inert = false;
  document.title = `${main.querySelector('h1').textContent} · VaultGrid`;
  if (!event) return;
  scrollTo(0, 0);
  focusPage();
}

function applyTheme(name) {
  theme.value = name;
  document.documentElement.dataset.theme = name;
  localStorage.setItem('theme', name);
}

function toggleMenu() {
  menu.ariaExpanded = String(menu.ariaExpanded !== 'true');
}

applyTheme(localStorage.getItem('theme') ?? '');
theme.addEventListener('change', () => applyTheme(theme.value));
menu.addEventListener('click', toggleMenu);
document.getElementById('skip').addEventListener('click', focusPage);
addEventListener('hashchange', show);
show();
