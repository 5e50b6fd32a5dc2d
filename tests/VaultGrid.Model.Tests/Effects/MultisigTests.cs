using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>The key of an account as one signer among others.</summary>
public sealed class MultisigTests : IDisposable
{
    private const ulong Million = 1_000_000;

    private readonly SharedWallet _wallet = new(2, 3);
    private readonly TestWallet _payee = new(2);

    [Fact]
    public void Enough_signatures_in_any_order_or_copy_make_the_transaction()
    {
        var psbt = Draft().Return(_wallet, 4, 990_000).Build();
        var copies = _wallet
            .Signers.Skip(1)
            .Reverse()
            .Select(signer => psbt.WithSignatures(Read(psbt, signer).Parts.Select(signer.Sign)).Value)
            .ToList();
        Assert.Contains("isn't signed yet", copies[0].ToTransaction().Refusal?.Detail, StringComparison.Ordinal);
        var whole = copies[0].Joined(copies[1]).Value.ToTransaction().Value;
        Assert.Equal(psbt.Transaction.Id, whole.Id);
        Assert.All(whole.Inputs, input => Assert.Equal(4, input.Witness.Length));
    }

    [Fact]
    public void Change_returns_to_the_whole_wallet_or_is_refused()
    {
        var signer = _wallet.Signers[0];
        var effect = Assert.Single(Read(Draft().Return(_wallet, 4, 990_000).Build(), signer).Effects);
        Assert.Equal(_payee.Address(0, 0), effect.Beneficiary);

        // The same keys, but one of them would be enough; another key in the place of one.
        var loose = MultisigWallet.Create(1, _wallet.Wallet.Keys, isTest: false).Value;
        var foreign = MultisigWallet
            .Create(2, [.. _wallet.Wallet.Keys.Take(2), new Cosigner("00000000", _payee.Account.Key)], isTest: false)
            .Value;
        foreach (var other in (MultisigWallet[])[loose, foreign])
            Assert.Contains(
                "said to return",
                PsbtReading.Of(Draft().Return(_wallet, 4, 990_000, other).Build(), _wallet.Account(signer)).Refusal?.Detail,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void A_wallet_is_read_as_it_is_written_and_no_other_way()
    {
        var text = _wallet.Wallet.ToString();
        Assert.Equal(text, MultisigWallet.Parse(text).Value.ToString());
        foreach (
            var changed in (string[])
                [
                    text.Replace("multi(2", "multi(1", StringComparison.Ordinal),
                    text.Replace("48h", "48'", StringComparison.Ordinal),
                    text[..^9],
                    text + "x",
                    _wallet.Wallet.Of(0),
                    text.Replace("wsh(", "sh(", StringComparison.Ordinal),
                ]
        )
            Assert.Equal(RefusalCode.InputMalformed, MultisigWallet.Parse(changed).Refusal?.Code);
        Assert.Equal(RefusalCode.InputMalformed, BitcoinAccount.Of(_payee.Account.Path, _payee.Account.Key, _wallet.Wallet).Refusal?.Code);
        Assert.Equal(
            RefusalCode.InputMalformed,
            BitcoinAccount.Of(_payee.Account.Path, _payee.Account.Key, BitcoinAccountType.P2wsh, BitcoinNetwork.Mainnet).Refusal?.Code
        );
    }

    public void Dispose()
    {
        _wallet.Dispose();
        _payee.Dispose();
    }

    private PsbtDraft Draft() => new PsbtDraft().Spend(_wallet, 0, Million).Spend(_wallet, 1, Million).Pay(_payee.Script(0, 0), Million);

    private SigningReading Read(Psbt psbt, TestWallet signer) => PsbtReading.Of(psbt, _wallet.Account(signer)).Value;
}
