namespace VaultGrid.Grains.Tests.Counts;

/// <summary>Has PostgreSQL note each row that is written, as its table's name and its key.</summary>
internal static class WrittenRows
{
    // One table in each transaction, or it could deadlock with a silo. Grain state has no primary key.
    private const string Triggers = """
        SELECT format('CREATE TRIGGER noted AFTER INSERT OR UPDATE OR DELETE ON %I FOR EACH ROW EXECUTE FUNCTION note_row(%s)', tablename, COALESCE(
            (SELECT string_agg(quote_literal(attname), ', ') FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey)
            WHERE indrelid = tablename::regclass AND indisprimary),
            'graintypestring, grainidextensionstring, grainidn0, grainidn1'))
        FROM pg_tables WHERE schemaname = 'public' AND tablename NOT LIKE 'written%'
        """;

    private const string Function = """
        CREATE FUNCTION note_row() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
            INSERT INTO written_row
            SELECT concat(TG_TABLE_NAME, ' ', string_agg(to_jsonb(COALESCE(NEW, OLD)) ->> part, ' ')) FROM unnest(TG_ARGV) part;
            INSERT INTO written_by VALUES (txid_current(), TG_TABLE_NAME, current_query());
            RETURN NULL;
        END $$
        """;

    public static async Task WatchAsync(string database)
    {
        await Sql.RunAsync(database, "CREATE TABLE written_row (name text NOT NULL)");
        await Sql.RunAsync(database, "CREATE TABLE written_by (commit bigint, relation text, statement text)");
        await Sql.RunAsync(database, Function);
        foreach (var trigger in await Sql.ListAsync<string>(database, Triggers))
            await Sql.RunAsync(database, trigger);
    }

    /// <summary>The rows since the last call.</summary>
    public static Task<List<string>> TakeAsync(string database) =>
        Sql.ListAsync<string>(database, "DELETE FROM written_row RETURNING name");

    /// <summary>For each commit that has changed a table, how many different statements have written its rows.</summary>
    public static Task<List<long>> StatementsOfCommitsAsync(string database, string table) =>
        Sql.ListAsync<long>(
            database,
            $"SELECT count(DISTINCT statement) FROM written_by GROUP BY commit HAVING bool_or(relation = '{table}')"
        );
}
