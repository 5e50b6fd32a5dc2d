import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../encoding/bytes.js';
import { unverified } from '../errors.js';
import type { Sheet } from './sheet.js';

/** What was cleared at each address, and what a screener has let leave it, so that an old clearance moves no new deposit. */
export class SweepBook {
    private readonly pages = new Map<string, string>();

    /** The directory has a file for each asset of an address (docs/reference/formats.md, "Screening"). Without one, the book is in memory. */
    constructor(private readonly directory?: string) {}

    /** Notes a sweep, and its deposits by their places. Throws where more would then have left than was cleared. */
    enter({ key, paths: [path], lines: [moved] }: Sheet, nonce: bigint, deposits: Map<string, bigint>): void {
        const name = nameOf(`${key} ${moved!.chain} ${path} ${moved!.asset}`);
        const lines = [...deposits].map(([place, amount]) => `cleared ${nameOf(place)} ${amount}`);
        lines.push(`swept ${nonce} ${moved!.amount}`);
        const page = this.read(name);
        const known = new Set(page.split('\n'));

        // The line break comes first, which ends a line that a crash has cut short.
        const addition = lines.map((line) => (known.has(line) ? '' : `\n${line}`)).join('');
        if (isCovered(page + addition)) {
            this.append(name, addition);

            // Another process may have written meanwhile.
            if (isCovered(this.read(name))) return;
        }
        const forget = this.directory ? `delete its line in ${join(this.directory, name)}` : 'restart the screener';
        throw unverified(
            `the deposits at ${path} have had a sweep with another nonce; if your own blockchain node shows that it moved nothing, ` +
                `have a reviewer clear this one, or ${forget}`,
        );
    }

    private read(name: string): string {
        if (!this.directory) return this.pages.get(name) ?? '';
        mkdirSync(this.directory, { recursive: true });
        return readFileSync(join(this.directory, name), { encoding: 'utf8', flag: 'a+' });
    }

    private append(name: string, addition: string): void {
        if (this.directory) appendFileSync(join(this.directory, name), addition, { flush: true });
        else this.pages.set(name, this.read(name) + addition);
    }
}

// No text of the silo's gets into a file, or into its name.
const nameOf = (text: string): string => sha256(Buffer.from(text)).toString('hex');

const isCovered = (page: string): boolean => sum(page, 'swept') <= sum(page, 'cleared');

// Of the transactions with one nonce only one happens, so the largest counts.
function sum(page: string, kind: string): bigint {
    const largest = new Map<string, bigint>();
    for (const [, word, name, digits] of page.matchAll(/^(\w+) (\w+) (\d+)$/gm)) {
        if (word === kind && BigInt(digits!) > (largest.get(name!) ?? 0n)) largest.set(name!, BigInt(digits!));
    }
    return [...largest.values()].reduce((all, one) => all + one, 0n);
}
