namespace VaultGrid.Simulation;

/// <summary>Finds what costs more beside more stored rows.</summary>
internal static class Growth
{
    // Polls and blocks fall a little differently in another minute. What follows the rows is ten times as much.
    private const double Slack = 1.15;
    private const double SlackOfSteps = 2;

    // A checkpoint hashes the audit log's last tile, which is fuller in some minutes than in others.
    private const double TileBytes = 600_000;

    // README.md, "Counts", says why these grow.
    private static readonly string[] Known =
    [
        "AND NOT hidden ORDER BY name",
        "FROM wallet_account WHERE NOT hidden",
        "AS frozen WHERE address <>",
        "FROM audit_batch WHERE",
        "FROM audit_tree WHERE",
    ];

    public static IEnumerable<string> Between(Cost few, Cost many) =>
        OfTotals(few, many).Concat(OfStatements(few.Busy, many.Busy)).Select(growth => $"{few.Operation}: {growth}");

    private static IEnumerable<string> OfTotals(Cost few, Cost many) =>
        from measure in Measure.All
        where measure != Measure.Steps
        where many.Operation != Cost.IdleMinute || !(measure.IsSize || measure == Measure.Rows)
        let noise = 1 + ((measure == Measure.HashedBytes ? TileBytes : 0.05 * many.Idle.Of(measure)) / many.Times)
        let before = Unexplained(few, measure)
        let after = Unexplained(many, measure)
        where after > (Slack * Math.Max(before, 0)) + noise
        select $"{measure.Name} grow from {before:0.#} to {after:0.#}";

    private static double Unexplained(Cost cost, Measure measure) =>
        cost.Of(measure) - cost.Busy.PartsOf(measure).Where(IsKnown).Sum(sql => cost.Of(measure, sql));

    private static bool IsKnown(string sql) => Known.Any(known => sql.Contains(known, StringComparison.Ordinal));

    // SQLite takes some steps for each row that it looks at, and one for a search in an index of any size.
    // Larger groups raise only the steps of a run, and more runs only their sum. A scan raises both.
    private static IEnumerable<string> OfStatements(Tally few, Tally many) =>
        from sql in few.PartsOf(Measure.Steps).Intersect(many.PartsOf(Measure.Steps))
        where !IsKnown(sql)
        where many.Of(Measure.Steps, sql) > SlackOfSteps * few.Of(Measure.Steps, sql)
        where StepsOf(many, sql) > SlackOfSteps * StepsOf(few, sql)
        select $"steps grow from {StepsOf(few, sql)} to {StepsOf(many, sql)} in {sql}";

    private static long StepsOf(Tally tally, string sql) => tally.Of(Measure.Steps, sql) / tally.Of(Measure.Statements, sql);
}
