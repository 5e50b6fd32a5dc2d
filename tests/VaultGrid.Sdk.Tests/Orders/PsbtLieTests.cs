namespace VaultGrid.Sdk.Tests;

/// <summary>A request for two equal payouts in Bitcoin, with one thing falsified at a time.</summary>
public sealed class PsbtLieTests
{
    private const ulong Amount = 100_000;

    [Fact]
    public void Psbt_pays_each_payout_once_and_the_rest_to_its_own_account()
    {
        using var own = new TestWallet(1);
        using var other = new TestWallet(2);
        var account = ShownOrder.Account with
        {
            Chain = "bitcoin:mainnet",
            Address = own.Address(0, 0),
            Path = own.Account.Path.ToString(),
            ExtendedPublicKey = own.Account.Key.ToString(),
        };
        var payout = new OrderedTransfer(other.Address(0, 0), "0.001", Token: null, Data: null);
        var honest = Paying((0, Amount), (0, Amount));
        byte[][] lies =
        [
            Paying((0, Amount)),
            Paying((0, Amount), (0, Amount + 1)),
            Paying((0, Amount), (1, Amount)),
            Paying((0, Amount), (0, Amount), (0, Amount)),
            Paying((0, Amount), (0, Amount), (1, Amount)),
        ];

        Assert.Null(Difference(honest, shown: honest, own));
        Assert.All(lies, lie => Assert.NotNull(Difference(lie, shown: lie, own)));
        Assert.NotNull(Difference(lies[0], shown: honest, own));
        Assert.NotNull(Difference(honest, shown: honest, other));

        byte[] Paying(params (uint Address, ulong Amount)[] outputs)
        {
            var funded = new PsbtDraft().Spend(own, 0, 10 * Amount).Return(own, 1, 0, 6 * Amount);
            return outputs.Aggregate(funded, (draft, output) => draft.Pay(other.Script(0, output.Address), output.Amount)).ToBytes(0);
        }

        string? Difference(byte[] signed, byte[] shown, TestWallet signer)
        {
            var subject = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(signed), signer.Account.Key);
            var request = ShownOrder.HonestRequest with { Path = own.Account.Path, Subject = subject };
            return new RequestComparison(account, policy: null).OfRequest(request, shown, [payout, payout], new(null, MayFillGaps: false));
        }
    }
}
