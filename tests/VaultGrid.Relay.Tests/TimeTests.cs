using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Relay.Tests;

/// <summary>Times in the bodies of calls, as languages write them.</summary>
public sealed class TimeTests
{
    [Theory]
    [InlineData("2026-01-31T12:00:00Z", "2026-01-31T12:00:00Z")]
    [InlineData("2026-01-31t12:00:00.000z", "2026-01-31T12:00:00Z")]
    [InlineData("2026-01-31T12:00:00.123456+00:00", "2026-01-31T12:00:00.123456Z")]
    [InlineData("2026-01-31T12:00:00-00:00", "2026-01-31T12:00:00Z")]
    [InlineData("2026-02-01T01:30:00+05:30", "2026-01-31T20:00:00Z")]
    [InlineData("2026-01-31T04:00:00.123456789-08:00", "2026-01-31T12:00:00.1234567Z")]
    public void Time_of_rfc_3339_is_taken_and_written_in_utc(string given, string written)
    {
        var order = Order(given);

        Assert.Equal(TimeSpan.Zero, order.Expires!.Value.Offset);
        Assert.Equal(written, (string?)JsonSerializer.SerializeToNode(order, VaultGridJson.Requests.PaymentOrder)!["expires"]);
    }

    [Theory]
    [InlineData("2026-01-31T12:00:00")]
    [InlineData("2026-01-31")]
    [InlineData("2026-02-30T12:00:00Z")]
    [InlineData("2026-01-31T12:00:00+25:00")]
    [InlineData("0001-01-01T00:00:00+01:00")]
    [InlineData("9999-12-31T23:59:59-01:00")]
    public void Text_that_names_no_instant_is_refused(string given) => Assert.ThrowsAny<JsonException>(() => Order(given));

    private static PaymentOrder Order(string expires) =>
        JsonSerializer.Deserialize($$"""{"id":"a","to":"b","amount":"1","expires":"{{expires}}"}""", VaultGridJson.Requests.PaymentOrder)!;
}
