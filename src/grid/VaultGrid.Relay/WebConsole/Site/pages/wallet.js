import { all, get } from '../api.js';
import { timeline } from '../charts.js';
import { aside, badge, capital, card, code, columns, failure, hash, heading, link, pager, table, time, unverified } from '../parts.js';

const list = async () => [
  heading('Wallet', 'Accounts, their balances and their payments.'),
  card('Accounts', table('Accounts', await all('/v1/wallet/accounts'), {
    Account: account => [link(`wallet/${account.name}`, account.name), account.alarm && aside(`Alarm: ${account.alarm}`)],
    Chain: account => account.chain,
    Address: account => [code(account.address), unverified(`wallet show ${account.name}`)],
    Key: account => account.keyId ?? 'the user’s own',
    Payments: account => account.payments,
  }, 'No accounts yet. ‘vaultgrid wallet open’ opens one.')),
];

function what(payment) {
  const amount = `${payment.amount} ${payment.asset}`;
  return [payment.requestId ? link(`request/${payment.requestId}`, amount) : amount, aside(code(payment.id)), aside(`“${payment.purpose}”`)];
}

async function one(name, query, live) {
  const path = `/v1/wallet/accounts/${name}`;
  const account = await get(path);

  // Payments are shown while the chain's nodes are down, too.
  const ask = () => Promise.all([
    get(`${path}/balances`).catch(({ code, message }) => ({ code, message })),
    get(`${path}/payments`, { after: query.get('after') }),
  ]);
  const draw = ([balances, payments]) => [
    columns(
      card('Payments over time', timeline('Payments', payments.items.map(({ ordered, state }) => ({ at: ordered, state })))),
      card('Balances', balances.code ? failure(balances) : table('Balances', balances.items, {
        Asset: balance => balance.asset,
        Balance: balance => [balance.amount, balance.problem && aside(capital(balance.problem))],
        Available: balance => balance.available,
      }))),
    card('Payments', table('Payments', payments.items, {
      Payment: what,
      To: payment => [code(payment.to), aside(payment.payee)],
      State: payment => [badge(payment.state), payment.detail && aside(capital(payment.detail))],
      Transaction: payment => hash(payment.hash),
      Ordered: payment => time(payment.ordered),
    }, 'No payments yet. ‘vaultgrid wallet send’ orders one.'), pager(`wallet/${name}`, query, payments.next)),
  ];
  return [heading(account.name, code(account.address), ` on ${account.chain}`), unverified(`wallet show ${account.name}`), await live(ask, draw, 10_000)];
}

export default ({ args: [name], query, live }) => name ? one(name, query, live) : list();
