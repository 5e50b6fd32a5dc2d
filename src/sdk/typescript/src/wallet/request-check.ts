// Compares a request with an order: whose key signs, what its transactions pay, and what else its approvals permit (docs/reference/formats.md).
import { fromXpub } from '../chains/bip32.js';
import { readTransaction } from '../chains/ethereum.js';
import { type Token, tokensOf } from '../chains/tokens.js';
import { fromHex, sha256, tagged, toHex } from '../encoding/bytes.js';
import { bytes, WireReader } from '../encoding/wire.js';
import { unverified } from '../errors.js';
import type { StatedAccount } from '../verification/accounts.js';
import { checkFee, checkTransaction, isName, placeOf, trimmed, type Wanted } from './payment-check.js';
import type { Policy } from './policy.js';

/** The members of a request to sign that are compared. */
export interface SignRequest {
    action: string;
    requestId: string;
    key: string;
    path: string;
    policy: string;
    algorithm: string;
    transaction?: string;
    document?: string;
    account?: string;
    batch?: string;
    items?: string;
    feeCeiling?: string;
    gaps?: string[];
    keepers?: string[];
}

/** What an order permits beside its transfers. */
export interface Terms {
    /** For each transaction; left out where nothing is left to approve. */
    feeCeiling?: string;
    mayFillGaps: boolean;
    /** Its request may name keepers. Never for a replacement, which could then be paid beside the first. */
    mayGiveWay?: boolean;
    nonce?: number;
    /** Of a batch: the nonce that the grid shows for each payout. */
    nonces?: (number | undefined)[];
}

/** Compares the requests of one account under one policy. Each method throws the difference. */
export class RequestCheck {
    readonly tokens: Token[];

    constructor(
        readonly account: StatedAccount,
        private readonly policy: Policy,
    ) {
        this.tokens = tokensOf(policy.tokens, policy.tokenNames);
    }

    /** A payee's address. Where it is a name, the policy must have the address that the grid shows, if it shows one. */
    addressOf(to: string, shown: string | undefined): string {
        if (!isName(to)) return trimmed(to);
        const address = (this.policy.addresses ?? [])
            .map((line) => line.split(' '))
            .find(([list, each]) => list !== 'book' && list === trimmed(to) && (!shown || placeOf(each!) === placeOf(shown)))?.[1];
        if (!address) throw unverified(`${shown} is not '${to}' in the address book of the key's policy`);
        return address;
    }

    /** A request for one transaction, or for a batch with one transfer in each of its items. */
    compare(request: SignRequest, document: Buffer, wanted: Wanted[], terms: Terms, isBatch = false): void {
        const { status, key, extended, scriptType } = this.account;
        if (request.key !== key.hash || request.path !== status.path)
            throw unverified(`it pays from another account than '${status.name}'`);
        if (request.gaps && !terms.mayFillGaps) throw unverified('its approvals would also fill gaps, which was not ordered');
        if (request.keepers && !terms.mayGiveWay)
            throw unverified('its approvals would also have it signed with another nonce, which was not ordered');

        // Keepers sign it with one nonce, whichever that is.
        if (request.keepers) terms = { ...terms, nonce: undefined };
        if (request.algorithm !== (scriptType ? 'bitcoin-transaction' : 'ethereum-transaction')) throw otherSubject();
        if (scriptType) {
            // The account's key tells which outputs are change.
            if (request.document !== toHex(sha256(document)) || !fromXpub(request.account!).bytes.equals(extended.bytes))
                throw otherSubject();
            return this.compareTransaction(document, request.feeCeiling, wanted, terms);
        }
        if (request.document !== undefined || isBatch !== (request.batch !== undefined)) throw otherSubject();
        if (!isBatch) return this.compareTransaction(fromHex(request.transaction!), request.feeCeiling, wanted, terms);

        const items = itemsOf(request, document);
        if (items.length !== wanted.length) throw unverified(`it has ${items.length} transactions for ${wanted.length} payouts`);
        for (const [place, { unsigned, ceiling }] of items.entries())
            this.compareTransaction(unsigned, ceiling.toString(), [wanted[place]!], { ...terms, nonce: terms.nonces?.[place] });
    }

    /** One transaction with the fee ceiling that is approved with it, in smallest units. */
    private compareTransaction(unsigned: Buffer, ceiling: string | undefined, wanted: Wanted[], terms: Terms): void {
        const loosened = wanted.map((each) => ({ ...each, mayBeUnnamed: true }));
        checkTransaction(this.account, unsigned, loosened, terms.feeCeiling, this.tokens);
        checkFee(this.account, BigInt(ceiling ?? 0), terms.feeCeiling);
        if (this.account.scriptType) return;

        // The wallet builds no access list, and a rollup would charge for its bytes beside the fee.
        const { nonce, hasAccessList } = readTransaction(unsigned);
        if (hasAccessList) throw unverified('its transaction has an access list');
        if (nonce !== (terms.nonce ?? nonce)) throw unverified(`its transaction has another nonce than ${terms.nonce}`);
    }
}

const otherSubject = (): Error => unverified("it asks to sign something else than this account's transactions");

function itemsOf(request: SignRequest, document: Buffer): { unsigned: Buffer; ceiling: Buffer }[] {
    const reader = new WireReader(document);
    reader.fixed(tagged('batch').length);
    const items = reader.list(() => ({ unsigned: reader.bytes(), ceiling: reader.bytes() }));
    const leaves = items.map((item) => sha256(Buffer.concat([Buffer.of(0), bytes(item.unsigned), bytes(item.ceiling)])));
    if (items.length === 0 || String(items.length) !== request.items || toHex(rootOf(leaves)) !== request.batch)
        throw unverified('the items that came with it are not those that it names');
    return items;
}

// RFC 6962, section 2.1.
function rootOf(leaves: Buffer[]): Buffer {
    if (leaves.length === 1) return leaves[0]!;
    const half = 2 ** (31 - Math.clz32(leaves.length - 1));
    return sha256(Buffer.concat([Buffer.of(1), rootOf(leaves.slice(0, half)), rootOf(leaves.slice(half))]));
}
