using System.Globalization;
using Microsoft.Data.Sqlite;

namespace VaultGrid.Silo.Storage.Sqlite;

/// <summary>Reminders in a SQLite file.</summary>
internal sealed class SqliteReminderTable(GrainTables tables) : IReminderTable
{
    private const string Columns = "SELECT grain, name, start_ticks, period_ticks, version FROM reminder";

    public Task<ReminderTableData> ReadRows(GrainId grainId) =>
        Task.FromResult(new ReminderTableData(Read($"{Columns} WHERE grain = $grain", ("$grain", grainId.ToString()))));

    // One silo has the whole ring, so this asks for all but always.
    public Task<ReminderTableData> ReadRows(uint begin, uint end) =>
        Task.FromResult(new ReminderTableData(Read(Columns).Where(entry => IsWithin(entry.GrainId.GetUniformHashCode(), begin, end))));

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) =>
        Task.FromResult(
            Read($"{Columns} WHERE grain = $grain AND name = $name", ("$grain", grainId.ToString()), ("$name", reminderName))
                .FirstOrDefault()
        );

    public Task<string?> UpsertRow(ReminderEntry entry) =>
        tables.Database.WriteAsync(session =>
        {
            var version = session
                .Command(
                    """
                    INSERT INTO reminder (grain, name, version, start_ticks, period_ticks) VALUES ($grain, $name, 1, $start, $period)
                    ON CONFLICT (grain, name) DO UPDATE SET version = version + 1, start_ticks = excluded.start_ticks, period_ticks = excluded.period_ticks
                    RETURNING version
                    """,
                    ("$grain", entry.GrainId.ToString()),
                    ("$name", entry.ReminderName),
                    ("$start", entry.StartAt.Ticks),
                    ("$period", entry.Period.Ticks)
                )
                .ExecuteScalar();
            return Convert.ToString(version, CultureInfo.InvariantCulture);
        });

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) =>
        tables.Database.WriteAsync(session =>
            session
                .Command(
                    "DELETE FROM reminder WHERE grain = $grain AND name = $name AND version = $version",
                    ("$grain", grainId.ToString()),
                    ("$name", reminderName),
                    ("$version", long.Parse(eTag, CultureInfo.InvariantCulture))
                )
                .ExecuteNonQuery() == 1
        );

    public Task TestOnlyClearTable() => tables.Database.WriteAsync(session => session.Command("DELETE FROM reminder").ExecuteNonQuery());

    private static bool IsWithin(uint hash, uint begin, uint end) =>
        begin < end ? hash > begin && hash <= end : hash > begin || hash <= end;

    private List<ReminderEntry> Read(string sql, params (string, object?)[] parameters) =>
        tables.Database.Read(session =>
        {
            using var reader = session.Command(sql, parameters).ExecuteReader();
            var rows = new List<ReminderEntry>();
            while (reader.Read())
                rows.Add(Entry(reader));
            return rows;
        });

    private static ReminderEntry Entry(SqliteDataReader reader) =>
        new()
        {
            GrainId = GrainId.Parse(reader.GetString(0), CultureInfo.InvariantCulture),
            ReminderName = reader.GetString(1),
            StartAt = new DateTime(reader.GetInt64(2), DateTimeKind.Utc),
            Period = TimeSpan.FromTicks(reader.GetInt64(3)),
            ETag = reader.GetInt64(4).ToString(CultureInfo.InvariantCulture),
        };
}
