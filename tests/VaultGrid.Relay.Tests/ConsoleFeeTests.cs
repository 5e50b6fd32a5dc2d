using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>The console's one figure for all the fees that a request's approvals allow.</summary>
public sealed class ConsoleFeeTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private const ulong Milli = 1_000_000_000_000_000;

    private static readonly DateTimeOffset Expires = DateTimeOffset.UnixEpoch.AddYears(60);

    [Theory]
    [InlineData(null, 0, "0.002 ETH")]
    [InlineData(8, 0, "0.008 ETH")]
    [InlineData(1, 0, "0.002 ETH")]
    [InlineData(8, 3, "0.017 ETH")]
    public async Task Payment_counts_its_first_fee_or_a_higher_ceiling_and_each_gap(int? ceiling, int gaps, string expected)
    {
        var request = Signing(new SigningSubject.EthereumTransaction(Transfer(nonce: 7))) with
        {
            FeeCeiling = ceiling is { } millis ? (ulong)millis * Milli : default(UInt256?),
            Gaps = gaps == 0 ? null : new NonceGaps(Enumerable.Range(0, gaps).Select(nonce => (ulong)nonce), 3 * Milli, Expires),
        };
        Assert.Equal([expected], await MaxFeesAsync(request, null));
    }

    [Fact]
    public async Task Batch_counts_the_dearest_transaction_of_each_nonce()
    {
        // Nonce 4 has a filler alone, 5 a dearer payout, 6 a dearer filler, and 7 a payout alone: 3 + 8 + 3 + 2.
        var items = new BatchDocument([new BatchItem(Transfer(5), 8 * Milli), new BatchItem(Transfer(6)), new BatchItem(Transfer(7))]);
        Assert.Equal(["0.016 ETH"], await MaxFeesAsync(items, new NonceGaps([4, 5, 6], 3 * Milli, Expires)));
    }

    [Fact]
    public async Task Each_chain_of_a_batch_has_its_own_figure_with_all_gaps()
    {
        var items = new BatchDocument([new BatchItem(Transfer(5), 8 * Milli), new BatchItem(Transfer(5, chain: 8453))]);
        Assert.Equal(["0.011 ETH", "0.005 ETH"], await MaxFeesAsync(items, new NonceGaps([4], 3 * Milli, Expires)));
    }

    [Fact]
    public async Task Sum_beyond_any_balance_is_unlimited()
    {
        var request = Signing(new SigningSubject.EthereumTransaction(Transfer(nonce: 7))) with
        {
            Gaps = new NonceGaps([1, 2], UInt256.MaxValue, Expires),
        };
        Assert.Equal(["unlimited ETH"], await MaxFeesAsync(request, null));
    }

    [Fact]
    public async Task Message_and_batch_with_other_items_have_no_figure()
    {
        var message = new SigningSubject.Document(SigningAlgorithm.EthereumMessage, Hash256.Sha256("good morning"u8));
        var named = new BatchDocument([new BatchItem(Transfer(5))]).SubjectFor(SigningAlgorithm.EthereumTransaction);
        Assert.Empty(await MaxFeesAsync(Signing(message), "good morning"u8.ToArray()));
        Assert.Empty(await MaxFeesAsync(Signing(named), new BatchDocument([new BatchItem(Transfer(6))]).ToBytes()));
    }

    // Its fee is at most 0.002 ETH.
    private static byte[] Transfer(ulong nonce, ulong chain = 1) =>
        new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = nonce,
            To = EthereumAddress.Parse("0x8617E340B3D01FA5F11F306F4090FD50E238070D").Value,
            Value = 1,
            GasLimit = 50_000,
            MaxFeePerGas = 40_000_000_000,
            MaxPriorityFeePerGas = 1_000_000_000,
        }.EncodeUnsigned();

    private static SignRequest Signing(SigningSubject subject) =>
        new()
        {
            Id = Filled.Of<RequestId>(),
            Cluster = new ClusterId(1),
            Policy = default,
            Revocations = 1,
            Expires = Expires,
            Purpose = "payouts",
            Key = default,
            Path = DerivationPath.Master,
            Subject = subject,
        };

    private Task<List<string>> MaxFeesAsync(BatchDocument items, NonceGaps gaps) =>
        MaxFeesAsync(Signing(items.SubjectFor(SigningAlgorithm.EthereumTransaction)) with { Gaps = gaps }, items.ToBytes());

    private async Task<List<string>> MaxFeesAsync(SignRequest request, byte[]? document)
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        relay.Grid.Prepared = [Filled.Of<RequestStatus>() with { Request = RequestDocument.Of(request).Utf8, Document = document }];
        var path = new Uri($"/console/api/requests/{request.Id}", UriKind.Relative);
        var reading = JsonNode.Parse(await relay.Raw().GetStringAsync(path, TestContext.Current.CancellationToken))!;
        return [.. reading["maxFees"]!.AsArray().Select(fee => (string)fee!["amount"]!)];
    }
}
