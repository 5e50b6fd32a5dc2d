using System.Text;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>The gaps of a request, and the document that asks for a filler.</summary>
public sealed class NonceGapsTests
{
    private const string Zeros = "0x0000000000000000000000000000000000000000000000000000000000000000";

    private const string Frozen = $$"""
        {"action":"sign","algorithm":"ethereum-transaction","cluster":"1","expires":"2030-01-01T00:00:00Z","gapFee":"7","gaps":["3-5","9"],"gapsUntil":"2030-01-02T00:00:00Z","key":"{{Zeros}}","path":"m/0","policy":"{{Zeros}}","purpose":"rent","requestId":"00000000-0000-4000-8000-000000000000","revocations":"0","transaction":"0x01","v":1}
        """;

    [Fact]
    public void Request_with_gaps_keeps_its_bytes()
    {
        var request = (SignRequest)RequestDocument.Parse(Encoding.UTF8.GetBytes(Frozen)).Value.Request;

        Assert.Equal(new NonceGaps([9, 5, 4, 3], 7, request.Expires.AddDays(1)), request.Gaps);
        Assert.Equal(("28", "3-5, 9"), (request.Gaps!.TotalFee.ToString(), request.Gaps.NoncesText));
        Assert.Equal(Frozen, Encoding.UTF8.GetString(RequestDocument.Of(request).Utf8.Span));
    }

    [Theory]
    [InlineData("\"3-5\",\"9\"", "")]
    [InlineData("3-5", "3-3")]
    [InlineData("3-5", "5-3")]
    [InlineData("3-5", "03-5")]
    [InlineData("3-5", "3-4-5")]
    [InlineData("3-5", "3-8")]
    [InlineData("3-5", "3-9")]
    [InlineData("\"9\"", "\"9-1030\"")]
    [InlineData("\"9\"", "\"9-9999999999999999999\"")]
    [InlineData("2030-01-02", "2029-12-31")]
    [InlineData("2030-01-02", "2030-01-09")]
    [InlineData("\"gapFee\":\"7\",", "")]
    [InlineData("\"gaps\":[\"3-5\",\"9\"],", "")]
    public void Gaps_in_another_spelling_or_beyond_their_bounds_are_refused(string part, string other)
    {
        var changed = Encoding.UTF8.GetBytes(Frozen.Replace(part, other, StringComparison.Ordinal));

        Assert.Equal(RefusalCode.RequestMalformed, RequestDocument.Parse(changed).Refusal?.Code);
    }

    [Fact]
    public void Call_s_parameters_with_gaps_keep_their_bytes()
    {
        byte[] head = [4, 0, 0, 0, 20, .. "ethereum-transaction"u8, 0, 0, 0, 1, .. "m"u8, .. new byte[32], 0, 0, 0, 0];
        byte[] Bytes(byte second) =>
            [.. head, 0, 0, 0, 2, .. new byte[7], 3, .. new byte[7], second, .. new byte[31], 7, .. new byte[7], 60];

        var parameters = SubjectParameters.Parse(Bytes(9)).Value;

        Assert.Equal(new NonceGaps([3, 9], 7, DateTimeOffset.UnixEpoch.AddMinutes(1)), parameters.Gaps);
        Assert.Equal(Bytes(9), parameters.ToBytes());
        Assert.Equal(RefusalCode.CallMalformed, SubjectParameters.Parse(Bytes(3)).Refusal?.Code);
    }

    [Fact]
    public void Filler_s_document_keeps_its_bytes()
    {
        byte[] frozen = [.. "VaultGrid/v1/gap-filler\0"u8, 0, 0, 0, 1, 7, 0, 0, 0, 0, .. new byte[32]];

        Assert.Equal(frozen, new ReplacementDocument(new byte[] { 7 }, default, default) { FillsGap = true }.ToBytes());
        Assert.True(ReplacementDocument.Parse(frozen).Value.FillsGap);
    }
}
