using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.Wallets;

/// <summary>The wallet's tables in SQLite.</summary>
internal sealed class SqliteWalletTables(string file) : SqliteTablesWithFeed(file, "wallet", Steps)
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE wallet_account (
                name TEXT PRIMARY KEY,
                place TEXT NOT NULL UNIQUE,
                version INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE TABLE wallet_payment (
                account TEXT NOT NULL,
                id TEXT NOT NULL,
                number INTEGER NOT NULL,
                under_way INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (account, id),
                UNIQUE (account, number)
            ) STRICT;
            CREATE INDEX wallet_payment_under_way ON wallet_payment (account) WHERE under_way;
            CREATE TABLE wallet_request (
                request TEXT PRIMARY KEY,
                account TEXT NOT NULL,
                number INTEGER NOT NULL
            ) STRICT, WITHOUT ROWID;
            """,
        """
            ALTER TABLE wallet_account ADD COLUMN watched INTEGER NOT NULL DEFAULT 0;
            CREATE INDEX wallet_account_watched ON wallet_account (name) WHERE watched;
            CREATE TABLE wallet_transaction (
                chain TEXT NOT NULL,
                hash TEXT NOT NULL,
                account TEXT NOT NULL,
                PRIMARY KEY (chain, hash)
            ) STRICT, WITHOUT ROWID;
            """,
        "CREATE UNIQUE INDEX wallet_payment_any_case ON wallet_payment (account, lower(id));",
        """
            ALTER TABLE wallet_payment ADD COLUMN state INTEGER;
            UPDATE wallet_payment SET state = json_extract(CAST(record AS TEXT), '$.state."4"');
            CREATE INDEX wallet_payment_by_state ON wallet_payment (account, state, number);
            """,
        """
            ALTER TABLE wallet_transaction ADD COLUMN internal INTEGER NOT NULL DEFAULT 0;
            CREATE TABLE wallet_watch (
                chain TEXT PRIMARY KEY,
                version INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE TABLE wallet_block (
                chain TEXT NOT NULL,
                number INTEGER NOT NULL,
                hash TEXT NOT NULL,
                PRIMARY KEY (chain, number)
            ) STRICT;
            CREATE TABLE wallet_address (
                address TEXT NOT NULL,
                chain TEXT NOT NULL,
                account TEXT NOT NULL,
                reference TEXT,
                record BLOB NOT NULL,
                PRIMARY KEY (address, chain, account),
                UNIQUE (account, reference)
            ) STRICT;
            CREATE INDEX wallet_address_of_chain ON wallet_address (chain, address);
            CREATE UNIQUE INDEX wallet_address_issued ON wallet_address (address, chain) WHERE reference IS NOT NULL;
            CREATE TABLE wallet_movement (
                id TEXT PRIMARY KEY,
                chain TEXT NOT NULL,
                account TEXT NOT NULL,
                number INTEGER NOT NULL,
                sequence INTEGER NOT NULL,
                kind TEXT NOT NULL,
                state TEXT NOT NULL,
                address TEXT NOT NULL,
                reference TEXT,
                asset TEXT NOT NULL,
                block INTEGER NOT NULL,
                due INTEGER,
                coin TEXT,
                spent_in INTEGER,
                record BLOB NOT NULL
            ) STRICT;
            CREATE INDEX wallet_movement_of_block ON wallet_movement (chain, block);
            CREATE INDEX wallet_movement_due ON wallet_movement (chain, due, number) WHERE due IS NOT NULL;
            CREATE INDEX wallet_movement_coin ON wallet_movement (coin) WHERE coin IS NOT NULL;
            CREATE INDEX wallet_movement_by_block ON wallet_movement (account, block);
            CREATE INDEX wallet_movement_by_change ON wallet_movement (account, sequence);
            CREATE INDEX wallet_deposit ON wallet_movement (account, number) WHERE kind = 'deposit';
            CREATE INDEX wallet_deposit_by_state ON wallet_movement (account, state, number) WHERE kind = 'deposit';
            CREATE INDEX wallet_deposit_by_reference ON wallet_movement (account, reference, number) WHERE kind = 'deposit';
            CREATE TABLE wallet_coin_source (
                chain TEXT NOT NULL,
                hash TEXT NOT NULL,
                bytes BLOB NOT NULL,
                PRIMARY KEY (chain, hash)
            ) STRICT;
            """,
        """
            ALTER TABLE wallet_account ADD COLUMN hidden INTEGER NOT NULL DEFAULT 0;
            CREATE INDEX wallet_account_listed ON wallet_account (name) WHERE NOT hidden;
            CREATE TABLE wallet_sweep (
                account TEXT NOT NULL,
                number INTEGER NOT NULL,
                place TEXT NOT NULL,
                under_way INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (account, number)
            ) STRICT;
            CREATE INDEX wallet_sweep_under_way ON wallet_sweep (account, number) WHERE under_way;
            CREATE INDEX wallet_sweep_by_place ON wallet_sweep (account, place, number);
            ALTER TABLE wallet_movement ADD COLUMN sweep INTEGER;
            CREATE INDEX wallet_deposit_swept ON wallet_movement (account, sweep) WHERE sweep IS NOT NULL;
            CREATE INDEX wallet_deposit_queued ON wallet_movement (account, address, number)
                WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL;
            """,
        "CREATE TABLE wallet_batch (account TEXT NOT NULL, id TEXT NOT NULL, record BLOB NOT NULL, PRIMARY KEY (account, id)) STRICT;",
        """
            ALTER TABLE wallet_payment ADD COLUMN booked_to TEXT;
            ALTER TABLE wallet_payment ADD COLUMN final_block INTEGER;
            CREATE INDEX wallet_payment_by_block ON wallet_payment (booked_to, final_block) WHERE final_block IS NOT NULL;
            CREATE TABLE wallet_reconciliation (
                account TEXT NOT NULL,
                number INTEGER NOT NULL,
                started INTEGER NOT NULL,
                under_way INTEGER NOT NULL,
                alarm INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (account, number)
            ) STRICT;
            CREATE INDEX wallet_reconciliation_open ON wallet_reconciliation (account) WHERE under_way OR alarm;
            """,
        """
            ALTER TABLE wallet_movement ADD COLUMN span INTEGER;
            CREATE INDEX wallet_movement_of_address ON wallet_movement (address, block);
            CREATE INDEX wallet_movement_by_span ON wallet_movement (address, span) WHERE span IS NOT NULL;
            """,
        """
            ALTER TABLE wallet_movement ADD COLUMN pile TEXT NOT NULL DEFAULT 'z';
            CREATE INDEX wallet_deposit_by_pile ON wallet_movement (account, asset, pile, address)
                WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL;
            """,
        """
            CREATE TABLE screening_case (
                sheet TEXT PRIMARY KEY,
                key TEXT NOT NULL,
                state TEXT NOT NULL,
                place TEXT NOT NULL,
                expires INTEGER NOT NULL,
                version INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE INDEX screening_case_listed ON screening_case (key, state, place);
            ALTER TABLE wallet_movement ADD COLUMN screening TEXT;
            CREATE INDEX wallet_deposit_screened ON wallet_movement (account, screening, address) WHERE screening IS NOT NULL;
            """,
        """
            CREATE TABLE wallet_note (
                ledger TEXT NOT NULL,
                term INTEGER NOT NULL,
                number INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (ledger, term, number)
            ) STRICT;
            CREATE TABLE wallet_journal (cluster INTEGER PRIMARY KEY, searched INTEGER NOT NULL) STRICT;
            """,
        """
            CREATE TABLE wallet_stranger (
                account TEXT NOT NULL,
                place TEXT NOT NULL,
                payee TEXT NOT NULL,
                stage INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (account, place)
            ) STRICT;
            CREATE INDEX wallet_stranger_by_payee ON wallet_stranger (account, stage, payee);
            """,
        """
            ALTER TABLE wallet_watch ADD COLUMN counts INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE wallet_movement ADD COLUMN hold TEXT;
            ALTER TABLE wallet_movement ADD COLUMN swept INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE wallet_movement ADD COLUMN counted TEXT NOT NULL DEFAULT '';
            ALTER TABLE wallet_movement ADD COLUMN counted_at TEXT NOT NULL DEFAULT '';
            CREATE INDEX wallet_deposit_miscounted ON wallet_movement (chain, sequence) WHERE CAST(counted <> CASE
                WHEN screening IS NULL OR screening <> 'held' OR state = 'lost' THEN ''
                WHEN state = 'seen' THEN 'Seen'
                WHEN hold IS NULL THEN 'Held'
                WHEN hold = 'blocked' THEN 'Blocked'
                WHEN swept OR sweep IS NOT NULL OR spent_in IS NOT NULL THEN 'Moved'
                ELSE 'Frozen'
            END AS integer) = 1;
            CREATE TABLE wallet_held (
                place TEXT NOT NULL,
                chain TEXT NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (place, chain)
            ) STRICT;
            CREATE TABLE wallet_freeze (
                deposit TEXT PRIMARY KEY,
                revision INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            DROP INDEX wallet_deposit_screened;
            DROP INDEX wallet_deposit_queued;
            DROP INDEX wallet_deposit_by_pile;
            CREATE INDEX wallet_deposit_screened ON wallet_movement (account, screening, COALESCE(hold, ''), number)
                WHERE screening IS NOT NULL;
            CREATE INDEX wallet_deposit_credited ON wallet_movement (account, state, number) WHERE kind = 'deposit' AND screening IS NULL;
            CREATE INDEX wallet_deposit_keeping ON wallet_movement (account, address, state, number)
                WHERE screening = 'held' AND coin IS NULL AND hold IS NULL;
            CREATE INDEX wallet_deposit_frozen ON wallet_movement (chain, counted, address)
                WHERE counted = 'Frozen' AND coin IS NULL AND reference IS NOT NULL;
            CREATE INDEX wallet_deposit_held_in_sweep ON wallet_movement (account, screening, sweep)
                WHERE screening IS NOT NULL AND sweep IS NOT NULL;
            CREATE INDEX wallet_deposit_queued ON wallet_movement (account, address, number)
                WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL
                    AND screening IS NULL;
            CREATE INDEX wallet_deposit_by_pile ON wallet_movement (account, asset, pile, address)
                WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL
                    AND screening IS NULL;
            CREATE INDEX screening_case_waiting ON screening_case (key, place) WHERE state = 'waiting';
            """,
    ];
}
