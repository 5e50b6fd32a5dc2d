-- The feed of events. A change puts its events into the outbox, in its own commit, and waits for nobody. Sequences commit out of order, so a
-- reader of the outbox would skip rows: `number_events` moves committed rows into the feed, one caller at a time, and only there they get a position.

CREATE TABLE event_outbox (
    arrival bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    id text NOT NULL,
    type text NOT NULL,
    audience text NOT NULL,
    version bigint NOT NULL,
    occurred bigint NOT NULL,
    record bytea NOT NULL
) WITH (toast_tuple_target = 8160, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000, vacuum_truncate = false);

-- A cursor is a position and its mark. The mark is drawn when the position is given, so a restored database never gives the same pair again.
CREATE TABLE event_feed (
    position bigint PRIMARY KEY,
    mark bigint NOT NULL DEFAULT floor(random() * 2 ^ 52),
    stored bigint NOT NULL DEFAULT extract(epoch FROM now()),
    id text NOT NULL,
    type text NOT NULL,
    audience text NOT NULL,
    version bigint NOT NULL,
    occurred bigint NOT NULL,
    record bytea NOT NULL
) WITH (toast_tuple_target = 8160);

-- The oldest row is never read as an event: it is the cursor before all others.
INSERT INTO event_feed (position, id, type, audience, version, occurred, record) VALUES (0, '', '', '', 0, 0, '');

-- Gives the newest position. A resource's events keep their order, because each change of it begins after the commit of the one before.
CREATE FUNCTION number_events() RETURNS bigint
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    head bigint;
BEGIN
    IF (SELECT min(arrival) FROM event_outbox) IS NOT NULL THEN
        PERFORM pg_advisory_xact_lock(6224385534123066982);
        SELECT max(position) INTO head FROM event_feed;
        WITH taken AS (
            DELETE FROM event_outbox WHERE arrival = ANY (ARRAY(SELECT arrival FROM event_outbox ORDER BY arrival LIMIT 20000)) RETURNING *)
        INSERT INTO event_feed (position, id, type, audience, version, occurred, record)
        SELECT head + row_number() OVER (ORDER BY arrival), id, type, audience, version, occurred, record FROM taken;
    END IF;
    RETURN (SELECT max(position) FROM event_feed);
END $$;

-- `write_requests` with the events of the rows that it wrote. `event_rows` has each event's index in the arrays of rows.
CREATE FUNCTION write_requests_and_events(
    ids uuid[], clusters bigint[], states integer[], callers text[], versions bigint[], expiries bigint[], reports bytea[], all_papers bytea[],
    signed_with bytea[], others text[], customers text[],
    event_rows integer[], event_ids text[], event_types text[], audiences text[], event_times bigint[]) RETURNS uuid[]
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    written uuid[] := write_requests(ids, clusters, states, callers, versions, expiries, reports, all_papers, signed_with, others, customers);
BEGIN
    INSERT INTO event_outbox (id, type, audience, version, occurred, record)
    SELECT event.id, event.type, event.audience, request.version, event.occurred, request.report
    FROM unnest(event_rows, event_ids, event_types, audiences, event_times) WITH ORDINALITY event (place, id, type, audience, occurred, number)
    JOIN unnest(ids, versions, reports) WITH ORDINALITY request (id, version, report, place) USING (place)
    WHERE request.id = ANY (written) ORDER BY event.number;
    RETURN written;
END $$;

-- Payments are listed by state.
ALTER TABLE wallet_payment ADD COLUMN state integer;
UPDATE wallet_payment SET state = (convert_from(record, 'UTF8')::json #>> '{state,4}')::integer;
CREATE INDEX wallet_payment_by_state ON wallet_payment (account, state, number);
