using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Transactions that set their own sender's code (EIP-7702), and so use up two nonces.</summary>
public sealed class OwnAuthorisationTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task Next_payment_leaves_the_authorisations_nonce_alone()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);

        Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(Delegation(account, key, nonce: 0))).Code());
        var delegation = (await account.TryAsync(Delegation(account, key, nonce: 1))).Value;
        var next = await account.SendAsync("next");
        Assert.Equal((0, 2), (delegation.Nonce, next.Nonce));

        await account.SubmitAsync("delegation", Sign(key, delegation));
        await account.UntilAsync("delegation", Final);

        // Not sooner: anvil would queue it behind a transaction with nonce 1, and never look at the account again.
        await account.SubmitAsync("next", Sign(key, next));
        await account.UntilAsync("next", Final);
    }

    private PaymentOrder Delegation(TestAccount account, PrivateKey key, ulong nonce)
    {
        var (chain, payee) = (Site.Chain.ChainId, EthereumAddress.Parse(account.Payee).Value);
        var unsigned = new Eip7702Authorization(chain, payee, nonce, key.Sign(new byte[32]));
        var transaction = new Eip7702Transaction
        {
            ChainId = chain,
            Nonce = 0,
            GasLimit = 100_000,
            To = payee,
            Value = 0,
            MaxFeePerGas = 10_000_000_000,
            MaxPriorityFeePerGas = 1_000_000_000,
            Authorizations = [unsigned with { Signature = key.Sign(unsigned.SigningHash.ToArray()) }],
        };
        return account.Order("delegation", "0") with { Transaction = transaction.EncodeUnsigned(), CallerSigns = true };
    }
}
