using System.Text;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>The keepers of a request.</summary>
public sealed class NonceKeepersTests
{
    private const string Zeros = "0x0000000000000000000000000000000000000000000000000000000000000000";

    private const string Frozen = $$"""
        {"action":"sign","algorithm":"ethereum-transaction","cluster":"1","expires":"2030-01-02T00:00:00Z","keepers":["1/1 {{Zeros}}","1/2 {{Zeros}}"],"keptSince":"2030-01-01T00:00:00Z","key":"{{Zeros}}","path":"m/0","policy":"{{Zeros}}","purpose":"rent","requestId":"00000000-0000-4000-8000-000000000000","revocations":"0","transaction":"0x01","v":1}
        """;

    [Fact]
    public void Request_with_keepers_keeps_its_bytes()
    {
        var request = (SignRequest)RequestDocument.Parse(Encoding.UTF8.GetBytes(Frozen)).Value.Request;

        KeeperNode[] nodes = [new(NodeId.Parse("1/1"), default), new(NodeId.Parse("1/2"), default)];
        Assert.Equal(new NonceKeepers([.. nodes], request.Expires.AddDays(-1)), request.Keepers);
        Assert.Equal(Frozen, Encoding.UTF8.GetString(RequestDocument.Of(request).Utf8.Span));
    }

    [Theory]
    [InlineData("1/2 ", "1/1 ")]
    [InlineData($"1/2 {Zeros}", "1/2")]
    [InlineData($"\"1/1 {Zeros}\",\"1/2 {Zeros}\"", "")]
    [InlineData("\"keptSince\":\"2030-01-01T00:00:00Z\",", "")]
    public void Keepers_that_repeat_or_lack_a_part_are_refused(string part, string other)
    {
        var changed = Encoding.UTF8.GetBytes(Frozen.Replace(part, other, StringComparison.Ordinal));

        Assert.Equal(RefusalCode.RequestMalformed, RequestDocument.Parse(changed).Refusal?.Code);
    }
}
