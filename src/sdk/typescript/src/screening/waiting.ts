import type { ScreeningStatus } from '../api.js';
import type { Page } from '../wallet/wallet.js';

const reviewInterval = 5000;

/**
 * A key's waiting cases, for one who asks several times a second. Those that keep waiting are remembered, and the grid lists only what was
 * asked after them. Every few seconds one page of them is read again, which also finds a case that was stored out of turn.
 */
export class WaitingCases {
    // In the order of their cursors.
    private backlog: ScreeningStatus[] = [];
    private recentAtReview = new Set<ScreeningStatus['cursor']>();
    private reviewedThrough: string | undefined;
    private reviewed = performance.now();

    constructor(private readonly page: (after: string | undefined) => Promise<Page<ScreeningStatus>>) {}

    async list(): Promise<ScreeningStatus[]> {
        const isDue = performance.now() - this.reviewed >= reviewInterval;
        if (isDue && this.backlog.length > 0) await this.reviewPage();

        const recent: ScreeningStatus[] = [];
        let after = this.backlog.at(-1)?.cursor ?? undefined;
        do {
            const { items, next } = await this.page(after);
            recent.push(...items);
            after = next ?? undefined;
        } while (after);

        const all = this.backlog.concat(recent);
        if (isDue) {
            const firstNew = recent.findIndex(({ cursor }) => !cursor || !this.recentAtReview.has(cursor));
            this.backlog = this.backlog.concat(firstNew < 0 ? recent : recent.slice(0, firstNew));
            this.recentAtReview = new Set(recent.map(({ cursor }) => cursor));
            this.reviewed = performance.now();
        }
        return all;
    }

    /** Drops the cases that have got their verdicts. */
    forget(answered: Set<string>): void {
        this.backlog = this.backlog.filter(({ id }) => !answered.has(id));
    }

    private async reviewPage(): Promise<void> {
        const { items, next } = await this.page(this.reviewedThrough);
        const end = this.backlog.at(-1)!.cursor!;
        const unread = this.backlog.filter(({ cursor }) => next && cursor! > next);
        this.backlog = [
            ...this.backlog.filter(({ cursor }) => cursor! <= (this.reviewedThrough ?? '')),
            ...items.filter(({ cursor }) => cursor && cursor <= end),
            ...unread,
        ];
        this.reviewedThrough = unread.length > 0 ? next! : undefined;
    }
}
