import { get } from '../api.js';
import { approvalCard } from '../approval.js';
import { jsonOf } from '../bytes.js';
import { stages } from '../charts.js';
import { announce, h } from '../dom.js';
import { aside, badge, capital, card, code, columns, count, facts, failure, hash, heading, link, notice, row, sentence, summary, time, who } from '../parts.js';
import { isEffect, isTotal, read, titleOf } from '../readings.js';

const PAYMENT_STAGES = { unsigned: 'Ordered', signed: 'Signed', sent: 'Sent', included: 'In a block', final: 'Final' };

function approvers(status, policy) {
  const admins = policy?.admins.map(admin => admin.split(' ')[0]) ?? status.approvers;
  const needed = policy && (policy.rules && status.action === 'sign' ? 'the key’s rules say how many it takes' : `it takes ${policy.quorum}`);
  return [
    row(admins.map(admin => status.approvers.includes(admin) ? badge(`${who(admin)} approved`, 'good') : badge(who(admin)))),
    aside(count(status.approvals, 'approval'), needed && `; ${needed}`),
  ];
}

const signers = status => status.message?.signers ?? status.signature?.participants;

const progress = (status, policy) => card(['Request ', badge(status.state)],
  status.refusal && (status.state === 'open' ? notice('busy', 'At the last attempt: ', status.refusal.detail) : failure(status.refusal)),
  facts({
    Approvals: approvers(status, policy),
    Filed: [time(status.filed), ' by ', who(status.caller)],
    [status.state === 'open' ? 'Expires' : 'Ended']: time(status.state === 'open' ? status.expires : status.changed),
    'Carried out by': status.node && `node ${status.node}`,
    Clusters: status.parts?.map(part => h('p', {}, `${part.cluster}: ${part.refusal?.detail ?? (part.node ? 'done' : 'not yet')}`)),
    'Signed by': signers(status) && `nodes ${signers(status).join(', ')}`,
    'Who failed': (status.blamed ?? status.message?.blamed)?.map(blame => `${blame.node} (${blame.why})`).join(', '),
    Signature: hash((status.signature ?? status.message)?.signature),
    'Signed transaction': hash(status.signature?.rawTransaction ?? status.signedBitcoin?.transaction),
    Session: status.session && link(`sessions/session/${status.session}`, 'Who signed'),
    Ceremony: status.ceremony && link(`sessions/ceremony/${status.ceremony}`, 'Who took part'),
  }));

const paymentCard = (payment, reading) => card(['Payment ', badge(payment.state)],
  payment.state in PAYMENT_STAGES && stages(Object.values(PAYMENT_STAGES), Object.keys(PAYMENT_STAGES).indexOf(payment.state) + 1),
  payment.warnings.filter(warning => reading.lines.every(line => line.value !== warning)).map(warning => notice('warn', capital(warning))),
  payment.detail && aside(capital(payment.detail)),
  facts({
    'Ordered as': `${payment.amount} ${payment.asset}`,
    Account: link(`wallet/${payment.account}`, payment.account),
    Id: code(payment.id),
    Transaction: code(payment.hash),
    Block: payment.block?.number,
    Fee: payment.fee && `${payment.fee} ${payment.coin}`,
  }));

const batchCard = payout => card('Batch', facts({ Account: link(`wallet/${payout.account}`, payout.account), Id: code(payout.batch) }));

export default async function ({ args: [id], live }) {
  const reading = await read(id);
  const policy = reading.policy && jsonOf(reading.policy);
  const approving = h('div', { class: 'stack' });
  let told;

  // Most requests are no wallet's, and each can be approved without news of its payment.
  const ask = () => Promise.all([get(`/v1/requests/${id}`), reading.action === 'sign' && get(`/v1/wallet/requests/${id}`).catch(() => null)]);

  const standing = await live(ask, ([status, payment]) => {
    // The card is made once, so that news never takes a button from under its user's hand.
    if (status.state === 'open' && !approving.firstChild) approving.append(approvalCard(status, reading, policy, () => standing.refresh()));
    if (status.state !== 'open' && approving.contains(document.activeElement)) document.querySelector('h1').focus();
    approving.hidden = status.state !== 'open';
    const news = `The request is ${status.state} with ${count(status.approvals, 'approval')}.${payment && !payment.batch ? ` The payment is ${payment.state}.` : ''}`;
    if (news !== told) announce(told = news);
    return [payment && (payment.batch ? batchCard(payment) : paymentCard(payment, reading)), progress(status, policy)];
  }, 1500);

  const effects = reading.lines.filter(isEffect).map(line => h('p', { class: 'effect' }, sentence(line.value)));
  const terms = summary(reading.lines.filter(line => !isEffect(line)));
  return [
    heading(titleOf(reading.action), policy && `Key ${policy.keyId} · `, 'Request ', code(id)),
    columns(
      h('div', { class: 'stack' },
        card('What it does',
          // Totals and warnings must not stand below a thousand payees.
          reading.lines.some(isTotal) ? [terms, effects] : [effects, terms],
          h('blockquote', {}, h('p', {}, reading.purpose), aside('The requester’s words. Nobody checked them.'))),
        standing),
      approving),
  ];
}
