-- The sheets that are put before screeners, by their hashes. 'place' orders them by when they were asked, and 'expires' is in Unix seconds.

CREATE TABLE screening_case (
    sheet text PRIMARY KEY,
    key text NOT NULL,
    state text NOT NULL,
    place text COLLATE "C" NOT NULL,
    expires bigint NOT NULL,
    version bigint NOT NULL,
    record bytea NOT NULL
);

CREATE INDEX screening_case_listed ON screening_case (key, state, place);

-- 'held' until a screener has cleared a deposit or administrators have released it, 'returned' once it was paid back; else NULL.

ALTER TABLE wallet_movement ADD COLUMN screening text;

CREATE INDEX wallet_deposit_screened ON wallet_movement (account, screening, address) WHERE screening IS NOT NULL;
