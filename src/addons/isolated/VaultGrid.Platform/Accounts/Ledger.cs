using VaultGrid.Model.Json;

namespace VaultGrid.Platform;

/// <summary>Counts what users use, by day, at the prices of the moment, and holds them to credit and limits.</summary>
public sealed class Ledger
{
    private const int SecondsOfDay = 86_400,
        RecordingDays = 30;

    private const string Terms = "SELECT name, credit, per_day FROM users";

    private readonly Database _database;
    private readonly PlatformSettings _settings;
    private readonly TimeProvider _time;

    internal Ledger(Database database, PlatformSettings settings, TimeProvider time) =>
        (_database, _settings, _time) = (database, settings, time);

    private long Today => _time.GetUtcNow().ToUnixTimeSeconds() / SecondsOfDay;

    public IReadOnlyList<UserTerms> Users() => _database.Rows($"{Terms} ORDER BY name", TermsIn);

    public Outcome<UserTerms> Find(string user) =>
        _database.Rows($"{Terms} WHERE name = $1", TermsIn, user) is [var terms]
            ? terms
            : new Refusal(RefusalCode.CallerUnauthenticated, $"there is no user '{user}' here: invite them first");

    /// <summary>Adds to a user's credit, which makes them prepaid, and sets their limit; null leaves either as it is.</summary>
    public Outcome<UserTerms> Change(string user, decimal? addCredit = null, long? requestsPerDay = null) =>
        _database.Transact(isFlushed: true, () =>
        {
            if (Math.Abs(addCredit ?? 0) > PlatformSettings.MostMoney || requestsPerDay < 0)
                return new Refusal(
                    RefusalCode.InputMalformed,
                    $"credit changes by {PlatformSettings.MostMoney} at most, and a limit is at least 0"
                );
            if (addCredit is { } amount)
                _database.Run("UPDATE users SET credit = coalesce(credit, 0) + $2 WHERE name = $1", user, Money.Millionths(amount));
            _database.Run("UPDATE users SET per_day = coalesce($2, per_day) WHERE name = $1", user, requestsPerDay);
            return Find(user);
        });

    public UsageStatement StatementOf(UserTerms user, DateTimeOffset month)
    {
        var first = (month.ToUnixTimeSeconds() / SecondsOfDay) - month.Day + 1;
        var days = _database.Rows(
            "SELECT day, requests, keys, signatures, bytes, failures, recordings, cost FROM usage WHERE user = $1 AND day >= $2 AND day < $3 ORDER BY day",
            row =>
            {
                ulong Count(int column) => (ulong)row.GetInt64(column);
                return new DayOfUse(
                    StartOf(row.GetInt64(0)),
                    new Usage(Count(1), Count(2), Count(3), Count(4), Count(5), Count(6)),
                    Money.Of(row.GetInt64(7))
                );
            },
            user.Name,
            first,
            first + DateTime.DaysInMonth(month.Year, month.Month)
        );
        return new UsageStatement(user.Name, _settings.Currency, user.Credit, days);
    }

    /// <summary>Counts one request, or says why there is none and when to come back.</summary>
    internal Refusal? AdmitRequest(string user) => _database.Transact(isFlushed: false, () =>
        {
            var refusal = Barred(user);
            Add(user, refusal is null ? new Usage(Requests: 1) : new Usage(Failures: 1));
            return refusal;
        });

    internal void Count(IEnumerable<(string User, Usage Usage)> used) =>
        _database.Transact(isFlushed: false, () => used.Sum(one => Add(one.User, one.Usage)));

    internal bool IsRecorded(string transaction) => _database.Number("SELECT count(*) FROM recordings WHERE id = $1", transaction) > 0;

    /// <summary>A transaction is paid for once, however often it is asked about.</summary>
    internal void CountRecording(string user, string transaction) => _database.Transact(isFlushed: false, () =>
        {
            _database.Run("DELETE FROM recordings WHERE day < $1", Today - RecordingDays);
            return Add(
                user,
                new Usage(Recordings: (ulong)_database.Run("INSERT OR IGNORE INTO recordings VALUES ($1, $2)", transaction, Today))
            );
        });

    private static DateTimeOffset StartOf(long day) => DateTimeOffset.FromUnixTimeSeconds(day * SecondsOfDay);

    private UserTerms TermsIn(Microsoft.Data.Sqlite.SqliteDataReader row) =>
        new(
            row.GetString(0),
            row.IsDBNull(1) ? null : Money.Of(row.GetInt64(1)),
            row.IsDBNull(2) ? _settings.RequestsPerDay : row.GetInt64(2)
        );

    private Refusal? Barred(string user)
    {
        if (!Find(user).Is(out var terms, out var unknown))
            return unknown;
        if (terms.RequestsPerDay == 0)
            return new Refusal(RefusalCode.CallerRefused, $"the platform '{_settings.Name}' has suspended you: ask its operator");
        if (terms.Credit <= 0)
            return new Refusal(
                RefusalCode.CallerRefused,
                $"your credit at '{_settings.Name}' is used up: come back when its operator has added some"
            );
        return _database.Number("SELECT requests FROM usage WHERE user = $1 AND day = $2", user, Today) < terms.RequestsPerDay
            ? null
            : new Refusal(
                RefusalCode.CallerRate,
                $"your {terms.RequestsPerDay} requests a day at '{_settings.Name}' are used up: come back at {UtcTime.Format(StartOf(Today + 1))}"
            );
    }

    private int Add(string user, Usage usage)
    {
        var cost = Money.Millionths(_settings.Prices.Of(usage));
        if (cost > 0)
            _database.Run("UPDATE users SET credit = credit - $2 WHERE name = $1", user, cost);
        return _database.Run(
            """
            INSERT INTO usage VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT DO UPDATE SET
              requests = requests + $3, keys = keys + $4, signatures = signatures + $5, bytes = bytes + $6, failures = failures + $7, recordings = recordings + $8, cost = cost + $9
            """,
            user,
            Today,
            usage.Requests,
            usage.Keys,
            usage.Signatures,
            usage.Bytes,
            usage.Failures,
            usage.Recordings,
            cost
        );
    }
}

/// <summary>A user's credit (null where they are billed afterwards) and limit.</summary>
public sealed record UserTerms(string Name, decimal? Credit, long RequestsPerDay);
