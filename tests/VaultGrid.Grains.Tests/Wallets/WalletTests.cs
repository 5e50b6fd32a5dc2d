using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What all tests on the <see cref="WalletSite"/> start from.</summary>
[Collection<WalletTurns>]
public abstract class WalletTests(WalletSite site) : IAsyncLifetime
{
    protected static CancellationToken Cancellation => VaultSite.Cancellation;

    protected WalletSite Site => site;

    public async ValueTask InitializeAsync() => await site.ResetAsync();

    public async ValueTask DisposeAsync()
    {
        await site.RenewIfFailedAsync();
        site.Tables.IsDown = site.Tables.IsFlaky = false;
        site.Site.Service<AccountTimers>().EndAll();
        GC.SuppressFinalize(this);
        Assert.Equal("", site.UnlistedMoves.Take());
    }

    private protected static byte[] Sign(PrivateKey key, PaymentStatus payment)
    {
        var transaction = EthereumTransaction.DecodeUnsigned(payment.Unsigned!.Value.Span).Value;
        return transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray()));
    }

    private protected static byte[] Sign(TestWallet own, PaymentStatus payment)
    {
        var psbt = Psbt.Parse(payment.Unsigned!.Value.Span).Value;
        var signatures = PsbtReading.Of(psbt, own.Account).Value.Parts.Select(own.Sign);
        return psbt.WithSignatures(signatures).Value.ToTransaction().Value.ToBytes();
    }

    private protected Task<TestAccount> OpenOwnAsync(PrivateKey key) =>
        site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });

    private protected async Task<KeyId> KeyAsync(string name, string custody, params string[] rules)
    {
        var ruled =
            rules.Length == 0
                ? null
                : PolicyRules
                    .Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [new("eip155:31337", "coin", "ETH", 18)], [], [])
                    .Value;
        var policy = Site.Policy(name, mark: custody == "copied" ? "'" : "", ruled);
        if (custody == "copied")
            await Site.MakeKeyAsync(policy);
        else if (custody == "dealt")
            await Site.Site.DealAsync(2, name, policy);
        else
            await Site.Site.DoAsync(
                Site.Site.GenerateShared(name, KeyKind.Ecdsa).Request with
                {
                    FirstPolicy = policy.Hash(),
                    Clusters = ClusterSet.Of(1, 2),
                },
                policy.ToUtf8()
            );
        return policy.KeyId;
    }
}
