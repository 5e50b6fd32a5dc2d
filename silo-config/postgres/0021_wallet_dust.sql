-- Dust leaves the sweeps' queue until it is worth a sweep. 'pile' is the sum of the deposits that would be swept with this one, in 64
-- hexadecimal digits, as a pass last found it too small. 'z' is above every sum.

ALTER TABLE wallet_movement ADD COLUMN pile text COLLATE "C" NOT NULL DEFAULT 'z';

CREATE INDEX wallet_deposit_by_pile ON wallet_movement (account, asset, pile, address)
    WHERE sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL;
