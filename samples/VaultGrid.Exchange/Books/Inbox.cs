using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Exchange;

/// <summary>Events that are read and not booked yet. One that is never confirmed stays here, and holds up no other.</summary>
internal sealed class Inbox(Database database)
{
    public void Add(GridEvent news) => database.Execute($"INSERT OR REPLACE INTO inbox VALUES ({news.Id}, {Write(news)}, NULL, NULL)");

    /// <summary>Those with this verdict, or with none yet, in the order of the feed.</summary>
    public List<GridEvent> With(VerdictKind? verdict) =>
        database.Query($"SELECT event FROM inbox WHERE verdict IS {verdict?.ToString()} ORDER BY rowid").ConvertAll(row => Read(row[0]));

    public void Keep(GridEvent news, Verdict verdict) =>
        database.Execute($"UPDATE inbox SET verdict = {verdict.Kind.ToString()}, reason = {verdict.Reason} WHERE id = {news.Id}");

    public int Remove(GridEvent news) => database.Execute($"DELETE FROM inbox WHERE id = {news.Id}");

    /// <summary>For people: what the blockchain node has not confirmed.</summary>
    public IEnumerable<Doubt> Doubts() =>
        from row in database.Query($"SELECT event, verdict, reason FROM inbox WHERE verdict IS NOT NULL ORDER BY rowid")
        let news = Read(row[0])
        select new Doubt(news.Type, news.Data.Deposit?.Id ?? news.Data.Payment!.Id, row[1], row[2]);

    private static string Write(GridEvent news) => JsonSerializer.Serialize(news, VaultGridJson.Default.GridEvent);

    private static GridEvent Read(string json) => JsonSerializer.Deserialize(json, VaultGridJson.Default.GridEvent)!;
}

internal sealed record Doubt(string Type, string Id, string Verdict, string Reason);
