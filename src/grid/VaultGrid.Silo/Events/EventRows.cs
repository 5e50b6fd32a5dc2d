using System.Data.Common;
using System.Text;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Events;

/// <summary>
/// Events as rows. The record is an <see cref="EventBody"/>, except for a request: there it is the report of its row in the history, so
/// that a signature pays for no second serialisation.
/// </summary>
internal static class EventRows
{
    /// <summary>The columns that <see cref="ToEvent"/> takes.</summary>
    public const string Columns = "position, mark, id, type, audience, version, occurred, record";

    private const string IdPrefix = "evt_";
    private const int IdBytes = 16;

    private static readonly SqlInsert Outbox = new(
        "event_outbox (id, type, audience, version, occurred, record)",
        "@id, @type, @audience, @version, @occurred, @record"
    );

    /// <summary>The statement that adds an event, for the transaction of its change.</summary>
    public static SqlStatement Insert(NewEvent news, IGrainStorageSerializer serializer) =>
        Outbox.Row(
            ("@id", news.OnceFor is { } subject ? IdOf(news.Type, subject) : NewId()),
            ("@type", news.Type),
            ("@audience", EventAudience.Of(news)),
            ("@version", news.Version),
            ("@occurred", news.Time.UtcTicks),
            ("@record", (news.Body.Request is { } request ? serializer.Serialize(request) : serializer.Serialize(news.Body)).ToArray())
        ) with
        {
            IsNews = true,
        };

    public static string NewId() => $"{IdPrefix}{RandomIds.Next():N}";

    public static FeedEvent ToEvent(DbDataReader row, IGrainStorageSerializer serializer)
    {
        var (audience, record) = (row.GetString(4), new BinaryData(row.GetBlob(7)));
        var body = EventAudience.IsOfRequest(audience)
            ? new EventBody { Request = serializer.Deserialize<RequestReport>(record) }
            : serializer.Deserialize<EventBody>(record);
        var occurred = new DateTimeOffset(row.GetInt64(6), TimeSpan.Zero);

        // A request's stored version counts the writes of its row, and would go back with the database.
        var version = row.GetInt64(5) + (EventAudience.IsOfRequest(audience) ? occurred.ToUnixTimeMilliseconds() : 0);
        return new FeedEvent(
            FeedCursor.Of(row).ToString(),
            row.GetString(2),
            row.GetString(3),
            occurred,
            version,
            EventAudience.AccountOf(audience),
            audience,
            body ?? throw new InvalidOperationException("A row of the feed is empty.")
        );
    }

    private static string IdOf(string type, string subject) =>
        IdPrefix + Convert.ToHexStringLower(Hash256.Sha256(Encoding.UTF8.GetBytes($"{type} {subject}")).AsSpan()[..IdBytes]);
}
