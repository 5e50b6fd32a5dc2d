-- The wallet's batches, by their ids in lower case. Their payouts are rows of wallet_payment.

CREATE TABLE wallet_batch (
    account text COLLATE "C" NOT NULL,
    id text COLLATE "C" NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (account, id)
);
