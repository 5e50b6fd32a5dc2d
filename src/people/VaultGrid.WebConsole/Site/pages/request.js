// One request: what it asks, the buttons that answer it, and where it stands.
import { get } from '../api.js';
import { ownDecision } from '../approver/decision.js';
import { warningsOfProposal } from '../approver/forms.js';
import { askLifted, askStanding, liftCards, standingCards } from '../approver/standing.js';
import { isApprover } from '../host.js';
import { approvers, nameOf } from '../requests/approvers.js';
import { brief, isTechnical, lines } from '../requests/brief.js';
import { decision } from '../requests/decision.js';
import { hearsay } from '../requests/hearsay.js';
import { nodeFacts, paymentCard, requestCard } from '../requests/outcome.js';
import { read, stateOf } from '../requests/readings.js';
import { announce, h } from '../ui/dom.js';
import { aside, columns, failure, fold, heading, link, notice, stack, warning } from '../ui/layout.js';
import { code, count, quoted, said } from '../ui/text.js';
import { certified } from '../webauthn.js';

const EVERY_MS = 1500;
const LIFT_EVERY_MS = 10_000;

async function ask(id) {
  const status = await get(`/v1/requests/${id}`);

  // Most requests are no wallet's, and each can be approved without news of its payment.
  const [reading, payment] = await Promise.all([
    read(status),
    status.action === 'sign' && get(`/v1/wallet/requests/${id}`).catch(() => null),
  ]);
  return { status, reading, payment, ofKey: status.state === 'open' && (await askStanding(reading)) };
}

function news({ status, payment }) {
  const ofRequest = `The request is ${stateOf(status)} with ${count(status.approvals, 'approval')}.`;
  return payment && !payment.batch ? `${ofRequest} The payment is ${payment.state}.` : ofRequest;
}

/** Stands above a request that takes no answer any more, which otherwise reads like one that does. */
function ending({ status, reading }) {
  const told = (tone, words, more) => notice(tone, hearsay(h('strong', {}, words), more));
  const last = status.rejections?.at(-1);
  if (stateOf(status) === 'rejected' && last)
    return told('bad', ['Rejected by ', said(nameOf(last.by, reading)), ': '], quoted(last.reason));
  if (status.refiledAs)
    return told('warn', 'Another change came first. ', link(`request/${status.refiledAs}`, 'This one was filed again'));
  if (status.state === 'done')
    return told('good', status.action === 'sign' ? 'Approved and signed.' : 'Approved and carried out.');
  return (
    status.state !== 'open' &&
    told('bad', status.state === 'expired' ? 'This request has expired.' : 'This request was refused.')
  );
}

const fingerprint = hash =>
  stack(
    aside('The hash that approvals sign'),
    h('p', { class: 'fingerprint' }, hash.slice(2).match(/.{8}/g).map(code)),
  );

function draw(request) {
  const { status, reading, payment, ofKey } = request;
  const technical = [{ label: 'request', value: status.requestId }, ...reading.facts.filter(line => line.label === 'from' || isTechnical(line)), ...reading.details];
  const ownWarnings = warningsOfProposal(status.requestId).filter(text => !reading.warnings.includes(text));
  const buttons = isApprover ? ownDecision(request) : decision(request);
  const asked = h('section', { class: 'card brief' }, ending(request), brief(request), ownWarnings.map(warning), buttons);
  const people = approvers(status, reading, Boolean(payment) && !isApprover);
  const standing = stack(people, ofKey && standingCards(ofKey, reading), payment && paymentCard(payment), requestCard(status));
  return [columns(asked, standing), fold('Technical details', fingerprint(reading.hash), lines(technical), nodeFacts(status))];
}

const SWAPPED = 'The grid now shows another request under this id. Tell the grid’s operator before you approve it.';

export default async function ({ args: [id], query, caller, rights, live }) {
  const passkeys = isApprover ? [] : await certified();
  const result = h('div', { class: 'toast', role: 'status' });

  // Whoever has just asked for a change knows its hash.
  const hashes = new Set(query.getAll('hash'));
  let told, lifted, lift;

  function drawAndTell(request, refresh) {
    // Whoever has read the first request would press Approve for the second.
    if (hashes.size < 2) hashes.add(request.reading.hash);
    if (hashes.size > 1) return [heading('The request has changed'), notice('bad', SWAPPED)];
    if (news(request) !== told) announce(news(request));
    told = news(request);
    lifted = request.reading.liftedKey;
    if (request.status.state !== 'open') lift?.remove();
    return draw({ ...request, caller, rights, passkeys, refresh, result });
  }
  const page = await live(() => ask(id), drawAndTell, EVERY_MS);

  // It stands first, and is there before the button is: nobody lifts a freeze without having seen what then leaves.
  if (lifted) lift = await live(() => askLifted(lifted), liftCards, LIFT_EVERY_MS).catch(failure);
  return [result, lift, page];
}
