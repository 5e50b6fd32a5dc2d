import { get, optional } from '../api.js';
import { bars, tally } from '../ui/charts.js';
import { field, form, input } from '../ui/controls.js';
import { aside, badge, card, facts, failure, heading, link, pager, row } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { address, capital, code, said } from '../ui/text.js';
import { exactTime } from '../ui/time.js';

const REQUESTS_A_PAGE = 100;

const ask = (kind, id) => get(`/v1/${kind === 'ceremony' ? 'ceremonies' : 'sessions'}/${id}`);
const nameOf = run => (run.ceremony ? `Ceremony: ${run.kind}` : `Signing: ${run.protocol}`);
const took = run =>
  typeof run.milliseconds === 'number' && `${Math.round(run.milliseconds).toLocaleString('en')}\u00a0ms`;
const culpritsOf = mishap => (mishap.culprits?.length > 0 ? mishap.culprits : [mishap.node]);
const failedIn = run => [
  ...new Set(run.blamed?.map(blame => blame.node) ?? run.tries.flatMap(attempt => attempt.mishaps).flatMap(culpritsOf)),
];
const blamed = nodes => (nodes.length > 0 ? row(nodes.map(node => badge(node, 'bad'))) : 'nobody');

function stateOf(run) {
  if (run.state) return run.state;
  if (run.refusal) return 'failed';
  return run.signature || run.message ? 'done' : 'running';
}

const ceremonyCard = ceremony =>
  card(
    'Participants',
    row(
      ceremony.members.map(({ node, stage }) =>
        badge(`${node} ${stage || 'silent'}`, stage === 'done' ? 'good' : 'warn'),
      ),
    ),
    table(
      'Who failed',
      ceremony.blamed,
      {
        Node: blame => blame.node,
        Why: blame => said(blame.why),
        'Said by': blame => blame.by.join(', ') || 'the silo',
        Proven: blame => (blame.proven ? 'by its own signed messages' : 'no'),
      },
      'Nobody is blamed.',
    ),
  );

const attemptCard = (attempt, place) =>
  card(
    `Attempt ${place + 1}, with ${attempt.participants.join(', ')}`,
    bars(
      attempt.steps.map(step => ({ label: `Round ${step.round}, node ${step.node}`, value: step.milliseconds })),
      ' ms',
    ),
    attempt.mishaps.length > 0 &&
      table('Who failed', attempt.mishaps, {
        Round: mishap => mishap.round,
        'Who failed': mishap => blamed(culpritsOf(mishap)),
        'Seen at': mishap => mishap.node,
        Why: mishap => [said(mishap.detail), ' ', code(mishap.code)],
      }),
  );

const one = run => [
  card(
    [nameOf(run), ' ', badge(stateOf(run))],
    run.refusal && failure(run.refusal),
    facts({
      Key: address(run.key),
      Started: exactTime(run.started),
      Took: took(run),
      'Who failed': blamed(failedIn(run)),
    }),
  ),
  run.ceremony ? ceremonyCard(run) : run.tries.map(attemptCard),
];

async function find({ id }) {
  const isCeremony = await optional(ask('ceremony', id));
  location.hash = `#/sessions/${isCeremony ? 'ceremony' : 'session'}/${id}`;
}

async function runOf(request) {
  const kind = ['session', 'ceremony'].find(each => request[each]);
  if (kind)
    return optional(ask(kind, request[kind]).then(run => ({ ...run, path: `sessions/${kind}/${request[kind]}` })));

  // The signature of a shared key leaves no record but its request.
  const { message, state, changed, requestId } = request;
  return (
    message && {
      protocol: message.algorithm,
      blamed: message.blamed,
      state,
      started: changed,
      path: `request/${requestId}`,
    }
  );
}

async function list(query) {
  const page = await get('/v1/requests', { after: query.get('after'), limit: REQUESTS_A_PAGE });
  const runs = (await Promise.all(page.items.map(runOf))).filter(Boolean);
  const failures = tally(runs.flatMap(failedIn)).map(({ label, value }) => ({
    label: `Node ${label}`,
    value,
    tone: 'bad',
  }));
  return [
    heading('Sessions and ceremonies', 'Nodes sign together in sessions, and make or renew shares in ceremonies.'),
    failures.length > 0 && card('Who failed how often', bars(failures)),
    card(
      'For requests',
      table(
        'Sessions and ceremonies',
        runs,
        {
          What: run => link(run.path, nameOf(run)),
          State: run => badge(stateOf(run)),
          'Who failed': run => blamed(failedIn(run)),
          Took: took,
          Started: run => exactTime(run.started),
        },
        'None of these requests took several nodes.',
      ),
      pager('sessions', query, page.next),
    ),
    card(
      'Find another',
      aside('Scheduled refreshes and audits have no request.'),
      form(
        'Show',
        find,
        field(
          'Id of a session or ceremony',
          input('id', { required: true, pattern: '0x[0-9a-f]{64}', title: '0x and 64 hex digits' }),
        ),
      ),
    ),
  ];
}

export default async ({ args: [kind, id], query, live }) =>
  id ? [heading(capital(kind), address(id)), await live(() => ask(kind, id), one)] : list(query);
