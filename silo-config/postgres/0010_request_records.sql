-- A request's row is all that is kept of it: `papers` has what no listing reads, and a row is replaced only by the next `version`.
-- Rows without papers have theirs in grain state. Silos that keep them there name `changed`, so from here on they acknowledge nothing.
ALTER TABLE request_history RENAME COLUMN changed TO version;
ALTER TABLE request_history ADD COLUMN papers bytea;

-- Signatures and certificates don't compress: a row that fits a page stays as it is.
ALTER TABLE request_history SET (toast_tuple_target = 8160);

-- Functions, since they are planned once for each session, behind any pooler; a plan that was made for an empty table must serve a full one.
CREATE FUNCTION find_requests(ids uuid[]) RETURNS TABLE (request_id uuid, version bigint, report bytea, papers bytea)
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
BEGIN
    RETURN QUERY SELECT known.request_id, known.version, known.report, known.papers FROM request_history known WHERE known.request_id = ANY (ids);
END $$;

-- Gives the requests that it wrote. Rows, then counters, are locked in order, so that silos never wait for each other in a circle.
-- `others` and `customers` have a list for each row, separated by commas.
CREATE FUNCTION write_requests(
    ids uuid[], clusters bigint[], states integer[], callers text[], versions bigint[], expiries bigint[], reports bytea[], all_papers bytea[],
    signed_with bytea[], others text[], customers text[]) RETURNS uuid[]
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    written uuid[];
    positions bigint[];
BEGIN
    WITH taken AS (
        INSERT INTO request_history (request_id, cluster, state, caller, version, expires, report, papers)
        SELECT unnest(ids), unnest(clusters), unnest(states), unnest(callers), unnest(versions), unnest(expiries), unnest(reports), unnest(all_papers) ORDER BY 1
        ON CONFLICT (request_id) DO UPDATE SET state = excluded.state, version = excluded.version, report = excluded.report, papers = excluded.papers
        WHERE request_history.version = excluded.version - 1
        RETURNING request_id, position)
    SELECT coalesce(array_agg(request_id), '{}'), array_agg(position) INTO written, positions FROM taken;

    IF '' <> ANY (others) THEN
        INSERT INTO request_cluster (cluster, position)
        SELECT string_to_table(list, ',')::bigint, place FROM unnest(ids, others) given (id, list) JOIN unnest(written, positions) taken (id, place) USING (id)
        ON CONFLICT DO NOTHING;
    END IF;
    IF '' <> ANY (customers) THEN
        INSERT INTO request_customer (customer, position)
        SELECT string_to_table(list, ','), place FROM unnest(ids, customers) given (id, list) JOIN unnest(written, positions) taken (id, place) USING (id)
        ON CONFLICT DO NOTHING;
    END IF;

    INSERT INTO key_usage (cluster, key, signatures)
    SELECT cluster, key, count(*) FROM unnest(ids, clusters, signed_with) given (id, cluster, key)
    WHERE key IS NOT NULL AND id = ANY (written) GROUP BY cluster, key ORDER BY cluster, key
    ON CONFLICT (cluster, key) DO UPDATE SET signatures = key_usage.signatures + excluded.signatures;
    RETURN written;
END $$;
