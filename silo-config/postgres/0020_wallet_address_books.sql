-- The movements of one address, to compare them with its balance. 'span' is the last block of the balance that showed a deposit,
-- where the blockchain nodes no longer had the state of its own.

ALTER TABLE wallet_movement ADD COLUMN span bigint;

CREATE INDEX wallet_movement_of_address ON wallet_movement (address, block);

CREATE INDEX wallet_movement_by_span ON wallet_movement (address, span) WHERE span IS NOT NULL;
