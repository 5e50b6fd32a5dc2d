-- The wallet: accounts, their payments, and the payment that each request was written for. Payments change only together with their account's version.

CREATE TABLE wallet_account (
    name text COLLATE "C" PRIMARY KEY,
    place text NOT NULL UNIQUE,
    version bigint NOT NULL,
    record bytea NOT NULL
);

CREATE TABLE wallet_payment (
    account text COLLATE "C" NOT NULL,
    id text NOT NULL,
    number bigint NOT NULL,
    under_way boolean NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (account, id),
    UNIQUE (account, number)
);

CREATE INDEX wallet_payment_under_way ON wallet_payment (account) WHERE under_way;

CREATE TABLE wallet_request (
    request text PRIMARY KEY,
    account text COLLATE "C" NOT NULL,
    number bigint NOT NULL
);
