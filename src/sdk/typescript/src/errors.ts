import type { RefusalReason } from './api.js';

const passing = new Set([
    'enclave.detached',
    'enclave.busy',
    'witness.pending',
    'audit.rate',
    'grid.overloaded',
    'grid.unavailable',
    'caller.rate',
    'session.aborted',
    'chain.unavailable',
    'chain.disputed',
]);

/** A refusal, by the grid or by this package's own checks. Its `code` is stable (docs/reference/codes.md). */
export class VaultGridError extends Error {
    override readonly name = 'VaultGridError';

    constructor(
        readonly code: string,
        readonly detail: string,
        /** Why the grid refused, and what ends that. Absent where the code says all, and where the grid gave no answer. */
        readonly reason?: RefusalReason,
    ) {
        super(`${code}: ${detail}`);
    }

    /** True where the same call may succeed later. */
    get isRetriable(): boolean {
        return passing.has(this.code);
    }
}

export const isRetriable = (error: unknown): boolean => error instanceof VaultGridError && error.isRetriable;

export const hasCode = (error: unknown, ...codes: string[]): boolean => error instanceof VaultGridError && codes.includes(error.code);

export const unverified = (why: string): VaultGridError => new VaultGridError('grid.unverified', why);

export const malformed = (why: string): VaultGridError => new VaultGridError('input.malformed', why);

/** Runs a check of what the grid sent. Evidence that makes a parser throw is refused like any other false evidence. */
export function failClosed<T>(what: string, check: () => T, code = 'grid.unverified'): T {
    try {
        return check();
    } catch (error) {
        throw error instanceof VaultGridError ? error : new VaultGridError(code, `${what} is malformed`);
    }
}
