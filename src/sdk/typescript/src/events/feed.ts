import { setTimeout as sleep } from 'node:timers/promises';
import type { EventPage, GridEvent } from '../api.js';
import { isRetriable, malformed } from '../errors.js';
import type { Rest } from '../rest.js';

const longestWait = 20;
const pauseInOutage = 1000;

export interface EventQuery {
    /** A cursor, or `now`. Left out, the feed begins with the oldest event that is kept. */
    after?: string | null;
    /** Whole types such as `deposit.final`, or resources such as `payment`. */
    types?: string[];
    /** An account, or several with commas. A caller who may not see one of them is refused. */
    account?: string;
    limit?: number;
    signal?: AbortSignal;
}

/** The grid's events, oldest first (docs/build/events.md). Store a cursor in the transaction that acts on its event. */
export class Events {
    /** @internal */
    constructor(
        private readonly rest: Rest,
        private readonly timeout: number,
    ) {}

    /** One page. With `wait`, the grid waits that many seconds for an event. */
    async list({ after, types, signal, ...query }: EventQuery & { wait?: number } = {}): Promise<EventPage> {
        // A filter that is passed over would have deposits credited before they are final.
        if ('type' in query) throw malformed("the filter is called 'types'");
        return this.rest.get('/events', { ...query, after: after ?? undefined, type: types?.join(',') }, signal);
    }

    /** Never ends, and waits out outages. It throws where the cursor is unknown or has expired, and when the signal aborts. */
    async *follow(query: EventQuery = {}): AsyncGenerator<GridEvent, never> {
        const wait = Math.max(1, Math.min(longestWait, Math.floor(this.timeout / 2000)));
        for (let after = query.after; ;) {
            let page;
            try {
                // 'now' becomes a cursor at once: asking for it again after an outage would skip events.
                page = await this.list({ ...query, after, wait: after === 'now' ? 0 : wait });
            } catch (error) {
                if (!isRetriable(error)) throw error;
                await sleep(pauseInOutage, undefined, { signal: query.signal });
                continue;
            }
            yield* page.items;
            after = page.next;
        }
    }
}
