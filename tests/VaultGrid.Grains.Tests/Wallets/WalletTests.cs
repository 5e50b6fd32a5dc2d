using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What all tests on the <see cref="WalletSite"/> start from.</summary>
[Collection<WalletTurns>]
public abstract class WalletTests(WalletSite site) : IAsyncLifetime
{
    protected static CancellationToken Cancellation => VaultSite.Cancellation;

    protected WalletSite Site => site;

    public async ValueTask InitializeAsync() => await site.ResetAsync();

    public ValueTask DisposeAsync()
    {
        site.Tables.IsDown = site.Tables.IsFlaky = false;
        GC.SuppressFinalize(this);
        return default;
    }

    private protected static byte[] Sign(PrivateKey key, PaymentStatus payment)
    {
        var transaction = EthereumTransaction.DecodeUnsigned(payment.Unsigned!.Value.Span).Value;
        return transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray()));
    }

    private protected Task<TestAccount> OpenOwnAsync(PrivateKey key) =>
        site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
}
