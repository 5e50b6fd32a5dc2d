-- Deposits: each chain's watcher with the blocks that it has read, watched addresses, and their movements.
-- Blocks and movements change only together with their watcher's version.

ALTER TABLE wallet_transaction ADD COLUMN internal boolean NOT NULL DEFAULT false;

CREATE TABLE wallet_watch (
    chain text PRIMARY KEY,
    version bigint NOT NULL,
    record bytea NOT NULL
);

CREATE TABLE wallet_block (
    chain text NOT NULL,
    number bigint NOT NULL,
    hash text NOT NULL,
    PRIMARY KEY (chain, number)
);

CREATE TABLE wallet_address (
    address text COLLATE "C" NOT NULL,
    chain text NOT NULL,
    account text COLLATE "C" NOT NULL,
    reference text COLLATE "C",
    record bytea NOT NULL,
    PRIMARY KEY (address, chain, account),
    UNIQUE (account, reference)
);

CREATE INDEX wallet_address_of_chain ON wallet_address (chain, address);
CREATE UNIQUE INDEX wallet_address_issued ON wallet_address (address, chain) WHERE reference IS NOT NULL;

CREATE TABLE wallet_movement (
    id text COLLATE "C" PRIMARY KEY,
    chain text NOT NULL,
    account text COLLATE "C" NOT NULL,
    number bigint NOT NULL,
    sequence bigint NOT NULL,
    kind text NOT NULL,
    state text NOT NULL,
    address text COLLATE "C" NOT NULL,
    reference text COLLATE "C",
    asset text NOT NULL,
    block bigint NOT NULL,
    due bigint,
    coin text COLLATE "C",
    spent_in bigint,
    record bytea NOT NULL
);

CREATE INDEX wallet_movement_of_block ON wallet_movement (chain, block);
CREATE INDEX wallet_movement_due ON wallet_movement (chain, due, number) WHERE due IS NOT NULL;
CREATE INDEX wallet_movement_coin ON wallet_movement (coin) WHERE coin IS NOT NULL;
CREATE INDEX wallet_movement_by_block ON wallet_movement (account, block);
CREATE INDEX wallet_movement_by_change ON wallet_movement (account, sequence);
CREATE INDEX wallet_deposit ON wallet_movement (account, number) WHERE kind = 'deposit';
CREATE INDEX wallet_deposit_by_state ON wallet_movement (account, state, number) WHERE kind = 'deposit';
CREATE INDEX wallet_deposit_by_reference ON wallet_movement (account, reference, number) WHERE kind = 'deposit';

CREATE TABLE wallet_coin_source (
    chain text NOT NULL,
    hash text NOT NULL,
    bytes bytea NOT NULL,
    PRIMARY KEY (chain, hash)
);
