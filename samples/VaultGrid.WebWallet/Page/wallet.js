const REFRESH_MS = 1500;
const byId = id => document.getElementById(id);
const form = byId('order');

// The id changes only when the grid has taken an order. Whoever tries again after a lost answer repeats that order, and pays once.
const newId = () => `page-${crypto.randomUUID()}`;
let orderId = newId();
let reviewed;

async function api(path, body) {
  const response = await fetch(`api/${path}`, {
    method: body ? 'POST' : 'GET',
    headers: { Authorization: `Bearer ${location.hash.slice(1)}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  }).catch(() => { throw new Error('sample-wallet does not answer: is it still running?'); });
  if (response.ok) return response.json();
  throw new Error((await response.json().catch(() => ({}))).detail ?? `HTTP ${response.status}`);
}

/** Makes an element. Strings become text, never markup. */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children.filter(Boolean));
  return made;
}

/** Redraws a list only when its items have changed, so that focus and selection stay. */
const drawn = new Map();
function draw(list, items, view, whenEmpty = '') {
  if (drawn.get(list) === JSON.stringify(items)) return;
  drawn.set(list, JSON.stringify(items));
  const chosen = list.value;
  list.replaceChildren(...(items.length ? items.map(view) : [whenEmpty]));
  if (chosen) list.value = chosen;
}

async function attempt(button, alert, work) {
  button.disabled = true;
  alert.textContent = '';
  await work().catch(problem => { alert.textContent = problem.message; });
  button.disabled = false;
}

const summary = payment => `${payment.amount} ${payment.asset} to ${payment.payee ?? payment.to}`;

function balanceView({ amount, available, asset }) {
  return element('li', {}, element('strong', {}, `${amount} ${asset}`), available !== amount && element('small', {}, `${available} available`));
}

function paymentView(payment) {
  const isSent = ['signed', 'sent'].includes(payment.state);
  const isUnsigned = payment.state === 'unsigned';
  return element('li', {},
    element('span', { className: `state ${payment.state}` }, payment.state),
    element('strong', {}, summary(payment)),
    element('p', {}, payment.purpose),
    element('small', {}, new Date(payment.ordered).toLocaleString(), payment.block && `, block ${payment.block.number}`, payment.fee && `, fee ${payment.fee} ${payment.coin}`),
    element('small', {}, payment.detail),
    element('small', {}, payment.hash ?? (isUnsigned && payment.requestId && `request ${payment.requestId}`)),
    isSent && replacement('Speed up', 'speed-up', payment),
    (isSent || isUnsigned) && replacement('Cancel', 'cancel', payment));
}

function replacement(label, action, payment) {
  const onclick = event => attempt(event.target, byId('payment-problem'), async () => {
    await api(`payments/${encodeURIComponent(payment.id)}/${action}`, { replaces: payment.hash });
    await refresh();
  });
  return element('button', { onclick }, label);
}

async function showAccount() {
  const [account, book] = await Promise.all([api('account'), api('address-book')]);
  document.title = byId('name').textContent = account.name;
  draw(byId('address'), [`${account.address} on ${account.chain}`], text => text);
  draw(byId('book'), book.items, ({ name, address }) => new Option(address, name ?? address));
}

async function showBalances() {
  const { items } = await api('balances');
  draw(byId('balances'), items, balanceView);
  draw(form.elements.asset, items.map(balance => balance.asset), asset => new Option(asset));
}

async function showPayments() {
  draw(byId('payments'), (await api('payments')).items, paymentView, element('li', {}, 'None yet.'));
}

async function refresh() {
  const results = await Promise.allSettled([showAccount(), showBalances(), showPayments()]);
  draw(byId('outage'), results.filter(result => result.reason).slice(0, 1).map(result => result.reason.message), text => text);
}

form.onsubmit = event => {
  event.preventDefault();
  attempt(form.querySelector('button'), byId('order-problem'), async () => {
    const order = { id: orderId, ...Object.fromEntries(new FormData(form)) };
    const preview = await api('preview', order);
    reviewed = { ...order, feeCeiling: preview.feeCeiling };
    byId('summary').textContent = `Pay ${summary(preview)}?`;
    byId('review-problem').textContent = '';
    byId('effects').replaceChildren(
      ...preview.effects.map(effect => element('p', {}, effect)),
      ...preview.warnings.map(warning => element('p', { className: 'warning' }, `Warning: ${warning}`)),
      element('small', {}, `The fee is at most ${preview.feeCeiling} ${preview.coin}.`));
    byId('review').showModal();
  });
};

byId('back').onclick = () => byId('review').close();
byId('confirm').onclick = event => attempt(event.target, byId('review-problem'), async () => {
  await api('payments', reviewed);
  orderId = newId();
  form.reset();
  byId('review').close();
  await refresh();
});

for (;;) {
  if (!document.hidden) await refresh();
  await new Promise(resolve => setTimeout(resolve, REFRESH_MS));
}
