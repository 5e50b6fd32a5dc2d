-- The notes of the accounts' ledgers, as their holders have them. The holders' positions are in wallet_account's records.

CREATE TABLE wallet_note (
    ledger text COLLATE "C" NOT NULL,
    term bigint NOT NULL,
    number bigint NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (ledger, term, number)
);

-- How many entries of each cluster's audit log were searched for the notes that 0.4.0 wrote there.
CREATE TABLE wallet_journal (
    cluster bigint PRIMARY KEY,
    searched bigint NOT NULL
);
