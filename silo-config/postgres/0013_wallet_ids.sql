-- The wallet: ids may have capitals, and an account keeps one spelling of each.

CREATE UNIQUE INDEX wallet_payment_any_case ON wallet_payment (account, lower(id));
