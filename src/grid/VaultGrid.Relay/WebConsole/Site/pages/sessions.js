import { get, optional } from '../api.js';
import { bars, tally } from '../charts.js';
import { h } from '../dom.js';
import { aside, badge, capital, card, code, facts, failure, field, form, heading, link, pager, row, table, time } from '../parts.js';

const REQUESTS_A_PAGE = 100;

const ask = (kind, id) => get(`/v1/${kind === 'ceremony' ? 'ceremonies' : 'sessions'}/${id}`);
const stateOf = run => run.state ?? (run.refusal ? 'failed' : run.signature || run.message ? 'done' : 'running');
const nameOf = run => run.ceremony ? `Ceremony: ${run.kind}` : `Signing: ${run.protocol}`;
const took = run => typeof run.milliseconds === 'number' && `${Math.round(run.milliseconds).toLocaleString()} ms`;
const culpritsOf = mishap => mishap.culprits?.length > 0 ? mishap.culprits : [mishap.node];
const failedIn = run => [...new Set(run.blamed?.map(blame => blame.node) ?? run.tries.flatMap(attempt => attempt.mishaps).flatMap(culpritsOf))];
const blamed = nodes => nodes.length > 0 ? row(nodes.map(node => badge(node, 'bad'))) : 'nobody';

const ceremonyCard = ceremony => card('Members',
  row(ceremony.members.map(({ node, stage }) => badge(`${node} ${stage || 'silent'}`, stage === 'done' ? 'good' : 'warn'))),
  table('Who failed', ceremony.blamed, {
    Node: blame => blame.node,
    Why: blame => blame.why,
    'Said by': blame => blame.by.join(', ') || 'the silo',
    Proven: blame => blame.proven ? 'by its own signed messages' : 'no',
  }, 'Nobody is blamed.'));

const attemptCard = (attempt, place) => card(`Attempt ${place + 1}, with ${attempt.participants.join(', ')}`,
  bars(attempt.steps.map(step => ({ label: `Round ${step.round}, node ${step.node}`, value: step.milliseconds })), ' ms'),
  attempt.mishaps.length > 0 && table('Who failed', attempt.mishaps, {
    Round: mishap => mishap.round,
    'Who failed': mishap => blamed(culpritsOf(mishap)),
    'Seen at': mishap => mishap.node,
    Why: mishap => [mishap.detail, ' ', code(mishap.code)],
  }));

const one = run => [
  card([nameOf(run), ' ', badge(stateOf(run))],
    run.refusal && failure(run.refusal),
    facts({ Key: code(run.key), Started: time(run.started), Took: took(run), 'Who failed': blamed(failedIn(run)) })),
  run.ceremony ? ceremonyCard(run) : run.tries.map(attemptCard),
];

async function find({ id }) {
  location.hash = `#/sessions/${await optional(ask('ceremony', id)) ? 'ceremony' : 'session'}/${id}`;
}

async function heldFor(request) {
  const kind = ['session', 'ceremony'].find(each => request[each]);
  if (kind) return optional(ask(kind, request[kind]).then(run => ({ ...run, path: `sessions/${kind}/${request[kind]}` })));

  // The signature of a shared key leaves no record but its request.
  const { message, state, changed, requestId } = request;
  return message && { protocol: message.algorithm, blamed: message.blamed, state, started: changed, path: `request/${requestId}` };
}

async function list(query) {
  const page = await get('/v1/requests', { after: query.get('after'), limit: REQUESTS_A_PAGE });
  const runs = (await Promise.all(page.items.map(heldFor))).filter(Boolean);
  const failures = tally(runs.flatMap(failedIn)).map(({ label, value }) => ({ label: `Node ${label}`, value, tone: 'bad' }));
  return [
    heading('Sessions and ceremonies', 'Nodes sign together in sessions, and make or renew shares in ceremonies.'),
    failures.length > 0 && card('Who failed how often', bars(failures)),
    card('Held for requests', table('Sessions and ceremonies', runs, {
      What: run => link(run.path, nameOf(run)),
      State: run => badge(stateOf(run)),
      'Who failed': run => blamed(failedIn(run)),
      Took: took,
      Started: run => time(run.started),
    }, 'None of these requests took several nodes.'), pager('sessions', query, page.next)),
    card('Find another', aside('Scheduled refreshes and audits have no request.'),
      form('Show', find, field('Id of a session or ceremony', h('input', { name: 'id', required: true, pattern: '0x[0-9a-f]{64}', title: '0x and 64 hex digits' })))),
  ];
}

export default async ({ args: [kind, id], query, live }) => id ? [heading(capital(kind), code(id)), await live(() => ask(kind, id), one)] : list(query);
