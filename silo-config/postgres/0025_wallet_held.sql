-- Sums of what screening holds. 'hold' is 'blocked' or 'frozen' for a held deposit that keeps only its own amount. A deposit is in the sum
-- of the kind 'counted' at the place 'counted_at'. Sums change only together with their watcher's 'counts'.

ALTER TABLE wallet_watch ADD COLUMN counts bigint NOT NULL DEFAULT 0;
ALTER TABLE wallet_movement ADD COLUMN hold text;
ALTER TABLE wallet_movement ADD COLUMN swept boolean NOT NULL DEFAULT false;
ALTER TABLE wallet_movement ADD COLUMN counted text NOT NULL DEFAULT '';
ALTER TABLE wallet_movement ADD COLUMN counted_at text NOT NULL DEFAULT '';

CREATE INDEX wallet_deposit_miscounted ON wallet_movement (chain, sequence) WHERE CAST(counted <> CASE
    WHEN screening IS NULL OR screening <> 'held' OR state = 'lost' THEN ''
    WHEN state = 'seen' THEN 'Seen'
    WHEN hold IS NULL THEN 'Held'
    WHEN hold = 'blocked' THEN 'Blocked'
    WHEN swept OR sweep IS NOT NULL OR spent_in IS NOT NULL THEN 'Moved'
    ELSE 'Frozen'
END AS integer) = 1;

CREATE TABLE wallet_held (
    place text COLLATE "C" NOT NULL,
    chain text NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (place, chain)
);

-- What the ledgers say of frozen deposits, where the database had forgotten it.

CREATE TABLE wallet_freeze (
    deposit text COLLATE "C" PRIMARY KEY,
    revision bigint NOT NULL,
    record bytea NOT NULL
);

-- Sweeps and listings don't walk over held deposits.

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
