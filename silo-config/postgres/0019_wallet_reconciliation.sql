-- Reconciliations, and payments by the final block in which they ended. Payments that ended earlier are in no period.

ALTER TABLE wallet_payment ADD COLUMN booked_to text COLLATE "C", ADD COLUMN final_block bigint;

CREATE INDEX wallet_payment_by_block ON wallet_payment (booked_to, final_block) WHERE final_block IS NOT NULL;

CREATE TABLE wallet_reconciliation (
    account text COLLATE "C" NOT NULL,
    number bigint NOT NULL,
    started bigint NOT NULL,
    under_way boolean NOT NULL,
    alarm boolean NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (account, number)
);

CREATE INDEX wallet_reconciliation_open ON wallet_reconciliation (account) WHERE under_way OR alarm;
