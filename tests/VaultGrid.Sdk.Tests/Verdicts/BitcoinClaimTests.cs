using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Client.VerdictKind;

namespace VaultGrid.Sdk.Tests;

/// <summary>The .NET verifier's comparisons of a Bitcoin payment. It needs litecoind, and no grid.</summary>
public sealed class BitcoinClaimTests : IAsyncLifetime
{
    private const string Payee = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private const string Unpaid = "bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry";
    private static readonly string NoHash = new('a', 64);

    private readonly BitcoinFaucet _faucet = new();

    public ValueTask InitializeAsync() => _faucet.InitializeAsync();

    public ValueTask DisposeAsync() => _faucet.DisposeAsync();

    [Fact]
    public async Task Payment_is_judged_by_its_coins_and_outputs()
    {
        var (paid, order) = await PayAsync();
        var cancelled = paid with { State = PaymentStates.Cancelled, To = Unpaid };
        var unpaidOrder = order with { To = Unpaid };
        using var verifier = new EventVerifier(_faucet.Settings());

        Assert.Equal(Confirmed, await JudgeAsync(paid, order));
        Assert.Equal(Contradicted, await JudgeAsync(paid with { To = Unpaid }, unpaidOrder));
        Assert.Equal(Contradicted, await JudgeAsync(paid with { Amount = "0.2" }, order with { Amount = "0.2" }));
        Assert.Equal(Contradicted, await JudgeAsync(cancelled with { To = Payee }, order));
        Assert.Equal(Contradicted, await JudgeAsync(cancelled with { To = Payee, Hash = NoHash }, order));

        Assert.Equal(Confirmed, await JudgeAsync(cancelled, unpaidOrder));
        Assert.Equal(Contradicted, await JudgeAsync(cancelled, unpaidOrder with { Coins = [.. order.Coins!, $"{NoHash}:0"] }));
        Assert.Equal(Unprovable, await JudgeAsync(cancelled, unpaidOrder with { Coins = null }));

        async Task<VerdictKind> JudgeAsync(PaymentStatus payment, OrderedPayment ordered) =>
            (await verifier.VerifyPaymentAsync(payment, ordered, _ => Task.FromResult(false), Cancel)).Kind;
    }

    private async Task<(PaymentStatus Final, OrderedPayment Order)> PayAsync()
    {
        _faucet.Node.Need();
        await _faucet.FundAsync(BitcoinAddress.Parse(Payee).Value.Script, 10_000_000);
        using var chain = new BitcoinChain(_faucet.Settings());
        var block = await chain.ActivityAsync(await chain.HeightAsync(Cancel).Must(), Cancel).Must();
        await _faucet.MineAsync(7);
        var final = Filled.Sparse<PaymentStatus>() with
        {
            Chain = "bitcoin:regtest",
            State = PaymentStates.Final,
            To = Payee,
            Amount = "0.1",
            Hash = block.Spends[0].Transaction,
            Block = new((long)block.Number, block.Hash),
        };
        return (final, new(From: "", Payee, "0.1") { Coins = [block.Spends[0].Coin] });
    }
}
