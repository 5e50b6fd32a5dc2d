using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Testing;

/// <summary>A wallet whose coins some of several keys spend together, with all of its keys.</summary>
public sealed class SharedWallet : IDisposable
{
    public SharedWallet(int needed, byte count, uint coin = 0)
    {
        var path = DerivationPath.Parse($"m/48'/{coin}'/0'/2'").Value;
        Signers =
        [
            .. Enumerable
                .Range(1, count)
                .Select(seed => new TestWallet([.. Enumerable.Repeat((byte)(100 + seed), 32)], path, BitcoinAccountType.P2wpkh)),
        ];
        var keys = Signers.Select(signer => new Cosigner($"{signer.Fingerprint:x8}/48h/{coin}h/0h/2h", signer.Account.Key));
        Wallet = MultisigWallet.Create(needed, keys, isTest: coin == 1).Value;
    }

    public IReadOnlyList<TestWallet> Signers { get; }

    public MultisigWallet Wallet { get; }

    public BitcoinAccount Account(TestWallet signer) => BitcoinAccount.Of(signer.Account.Path, signer.Account.Key, Wallet).Value;

    public void Dispose()
    {
        foreach (var signer in Signers)
            signer.Dispose();
    }
}
