// node dkls-peer.cjs PACKAGE ROUNDS: prints for each round the milliseconds of one 2-of-3 signature.
const { randomBytes } = require("node:crypto");
const { KeygenSession, Keyshare, SignSession } = require(process.argv[2]);

const perRound = 10;

// A message without a recipient is for all others.
const mailOf = (place, sent) =>
  sent.filter((one) => (one.to_id === undefined ? one.from_id !== place : one.to_id === place)).map((one) => one.clone());
const step = (parties, sent, ...more) => parties.flatMap((party, place) => party.handleMessages(mailOf(place, sent), ...more));

function generate() {
  const parties = [0, 1, 2].map((place) => new KeygenSession(3, 2, place));
  const second = step(parties, parties.map((party) => party.createFirstMessage()));
  const commitments = parties.map((party) => party.calculateChainCodeCommitment());
  step(parties, step(parties, step(parties, second), commitments));
  return parties.map((party) => party.keyshare().toBytes());
}

// A session consumes its share, so shares are read anew before the clock starts.
function timeSignature(stored) {
  const shares = stored.map((bytes) => Keyshare.fromBytes(bytes));
  const digest = randomBytes(32);
  const started = performance.now();
  const parties = shares.map((share) => new SignSession(share, "m"));
  let sent = parties.map((party) => party.createFirstMessage());
  for (let round = 0; round < 3; round++) sent = step(parties, sent);
  const parts = parties.map((party) => party.lastMessage(digest));
  parties[0].combine(mailOf(0, parts));
  return performance.now() - started;
}

const stored = generate().slice(0, 2);
const round = () => Array.from({ length: perRound }, () => timeSignature(stored)).reduce((sum, time) => sum + time) / perRound;
round();
for (let done = 0; done < Number(process.argv[3]); done++) console.log(round());
