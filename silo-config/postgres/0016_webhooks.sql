-- Webhooks. Each is a reader of the feed: `reached` is its cursor, which moves in the commit that adds the deliveries behind it.

CREATE TABLE webhook (
    name text COLLATE "C" PRIMARY KEY,
    id text NOT NULL UNIQUE,
    version bigint NOT NULL,
    reached text NOT NULL,
    record bytea NOT NULL
);

-- `state` is 0 while it is pending, 1 once it has arrived, and 2 once it is given up. A silo takes a pending delivery by moving its `due` time.
CREATE TABLE webhook_delivery (
    webhook text NOT NULL,
    position bigint NOT NULL,
    place text NOT NULL,
    event text NOT NULL,
    type text NOT NULL,
    state integer NOT NULL,
    tries integer NOT NULL,
    due bigint NOT NULL,
    PRIMARY KEY (webhook, position)
);

CREATE INDEX webhook_delivery_due ON webhook_delivery (webhook, state, due, position);
CREATE INDEX webhook_delivery_event ON webhook_delivery (webhook, event);

CREATE TABLE webhook_try (
    position bigint GENERATED ALWAYS AS IDENTITY,
    webhook text NOT NULL,
    started bigint NOT NULL,
    record bytea NOT NULL,
    PRIMARY KEY (webhook, position)
);

CREATE INDEX webhook_try_started ON webhook_try (started);
