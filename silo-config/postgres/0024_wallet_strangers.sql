-- The wallet: what an account's key has paid without it, a row for each payout.

CREATE TABLE wallet_stranger (
    account text COLLATE "C" NOT NULL,
    place text COLLATE "C" NOT NULL,
    payee text NOT NULL,
    stage integer NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (account, place)
);

CREATE INDEX wallet_stranger_by_payee ON wallet_stranger (account, stage, payee);
