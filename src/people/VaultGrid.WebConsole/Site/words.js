// The console's words for the API's states. There "held" is also a node's phase and a share's state; here only a deposit is held.

export const phaseOf = ({ phase }) => (phase === 'held' ? 'suspended' : phase);

export const shareStateOf = ({ state }) => ({ held: 'has its share', missing: 'lacks its share' })[state] ?? state;

/** What a payment waits for, or why it ended. The pattern fits only the wallet's own sentence, and no reason that a person gave. */
export const detailOf = ({ detail }) => detail?.replace(/^(waits for .+, which has nonce \d+ and is) held up$/, '$1 stuck');
