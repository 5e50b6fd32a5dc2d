-- The wallet: accounts of one address are found by the beginning of their place, each transaction counts for one account,
-- and an account is woken while it watches a final block or has an alarm.

ALTER TABLE wallet_account ALTER COLUMN place TYPE text COLLATE "C";

ALTER TABLE wallet_account ADD COLUMN watched boolean NOT NULL DEFAULT false;

CREATE INDEX wallet_account_watched ON wallet_account (name) WHERE watched;

CREATE TABLE wallet_transaction (
    chain text NOT NULL,
    hash text NOT NULL,
    account text COLLATE "C" NOT NULL,
    PRIMARY KEY (chain, hash)
);
