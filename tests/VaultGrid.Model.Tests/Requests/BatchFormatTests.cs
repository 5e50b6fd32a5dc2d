using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Tests;

/// <summary>The bytes of a batch. The expected ones were computed from docs/reference/formats.md, "Batch", without this code.</summary>
public sealed class BatchFormatTests
{
    private const string Request = """
        {"action":"sign","algorithm":"ethereum-transaction","batch":"0x7ff9bcb94acada095e99f374aa2d2640c96ea1793929c9df6d817f97198fb9f0","cluster":"1","expires":"2030-01-01T00:00:00Z","items":"3","key":"0x0000000000000000000000000000000000000000000000000000000000000000","path":"m/0","policy":"0x0000000000000000000000000000000000000000000000000000000000000000","purpose":"payouts","requestId":"0b5f3c1e-9a67-4c58-8e7f-1d2c3b4a5968","revocations":"1","v":1}
        """;

    private static readonly BatchDocument Items = new([
        new BatchItem(new byte[] { 1 }, (UInt256)1000UL),
        new BatchItem(new byte[] { 2 }),
        new BatchItem(new byte[] { 3 }, (UInt256)7UL),
    ]);

    [Fact]
    public void Request_list_and_item_keep_their_bytes()
    {
        var request = RequestDocument.Parse(Encoding.UTF8.GetBytes(Request)).Value;
        var item = Items.ItemAt(request.Utf8, 2).ToBytes();

        Assert.Equal(Items.SubjectFor(SigningAlgorithm.EthereumTransaction), ((SignRequest)request.Request).Subject);
        Assert.Equal(request.Hash, RequestDocument.Of(request.Request).Hash);
        Assert.Equal(
            "5661756c74477269642f76312f626174636800000000030000000101000000043130303000000001020000000000000001030000000137",
            Convert.ToHexStringLower(Items.ToBytes())
        );
        Assert.Equal("0x2ebc116737d409b1b02756e31fdad97b366a2cac5d73d46219e5534b716b994d", Hash256.Sha256(item).ToString());
        Assert.Equal("da0460b0-54ab-ab8a-7b0e-9dc4bf0196c6", RequestDocument.ParseApproved(item).Value.Request.Id.ToString());
    }

    [Theory]
    [InlineData("\"items\":\"3\"", "\"items\":\"0\"")]
    [InlineData("\"items\":\"3\"", "\"items\":\"1001\"")]
    [InlineData("\"items\"", "\"feeCeiling\":\"1\",\"items\"")]
    [InlineData("\"expires\"", "\"digest\":\"0x00\",\"expires\"")]
    [InlineData("ethereum-transaction", "ed25519")]
    public void A_batch_request_has_a_closed_list_of_members(string old, string changed) =>
        Assert.Equal(
            RefusalCode.RequestMalformed,
            RequestDocument.Parse(Encoding.UTF8.GetBytes(Request.Replace(old, changed, StringComparison.Ordinal))).Refusal?.Code
        );

    [Fact]
    public void Only_digests_pass_for_digests() =>
        Assert.Equal(
            RefusalCode.RequestMalformed,
            BatchDocument.NamedBy(Items.SubjectFor(SigningAlgorithm.EcdsaSecp256k1), Items.ToBytes()).Refusal?.Code
        );
}
