-- Sweeps, the queue of final deposits that belong to none, and the hidden accounts of deposit addresses.

ALTER TABLE wallet_account ADD COLUMN hidden boolean NOT NULL DEFAULT false;

CREATE INDEX wallet_account_listed ON wallet_account (name) WHERE NOT hidden;

CREATE TABLE wallet_sweep (
    account text COLLATE "C" NOT NULL,
    number bigint NOT NULL,
    place text COLLATE "C" NOT NULL,
    under_way boolean NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (account, number)
);

CREATE INDEX wallet_sweep_under_way ON wallet_sweep (account, number) WHERE under_way;
CREATE INDEX wallet_sweep_by_place ON wallet_sweep (account, place, number);

ALTER TABLE wallet_movement ADD COLUMN sweep bigint;

CREATE INDEX wallet_deposit_swept ON wallet_movement (account, sweep) WHERE sweep IS NOT NULL;
CREATE INDEX wallet_deposit_queued ON wallet_movement (account, address, number)
    WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL;
