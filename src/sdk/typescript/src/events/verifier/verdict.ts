/** What your own blockchain node says of an event. */
export interface Verdict {
    /**
     * - `confirmed`: a final block bears the event out. Book it only then.
     * - `pending`: the block isn't final at your node, or the node fails. Ask again. An invented event can stay so for ever.
     * - `contradicted`: the event differs from a final block or from your books. Have a person look.
     * - `unprovable`: the chain shows neither, so the event is the grid's word.
     */
    kind: 'confirmed' | 'pending' | 'contradicted' | 'unprovable';
    /** Why, for people. */
    reason: string;
    /**
     * The chain's transfers that a confirmed event accounts for. Store them with its booking, under a unique index: the grid chooses ids,
     * and could tell one transfer under two. Both SDKs spell them alike.
     */
    transfers: string[];
}

/** True where you have stored one of a verdict's `transfers` for another deposit or payment than the one in question. */
export type IsBooked = (transfer: string) => boolean | Promise<boolean>;

export const confirmed = (reason: string, ...transfers: string[]): Verdict => ({ kind: 'confirmed', reason, transfers });
export const pending = (reason: string): Verdict => ({ kind: 'pending', reason, transfers: [] });
export const contradicted = (reason: string): Verdict => ({ kind: 'contradicted', reason, transfers: [] });
export const unprovable = (reason: string): Verdict => ({ kind: 'unprovable', reason, transfers: [] });
