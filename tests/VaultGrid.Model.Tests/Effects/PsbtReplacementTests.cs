using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>A Bitcoin fee bump shrinks change and keeps all else. A cancellation returns everything to where the wallet finds it.</summary>
public sealed class PsbtReplacementTests : IDisposable
{
    private const ulong Coin = 1_000_000,
        Paid = 700_000,
        Change = 599_000,
        Less = 590_000,
        Ceiling = 600_000;
    private const uint LockTime = 950_000,
        ChangeIndex = 30;

    private readonly TestWallet _ours = new(1),
        _theirs = new(2);

    private LockingScript Alice => _theirs.Script(0, 0);

    private LockingScript Bob => _theirs.Script(0, 1);

    [Theory]
    [InlineData("less change", null)]
    [InlineData("no change", null)]
    [InlineData("cancelled", null)]
    [InlineData("cancelled at once", null)]
    [InlineData("more change", "outputs differ")]
    [InlineData("other change address", "outputs differ")]
    [InlineData("change to a deposit address", "outputs differ")]
    [InlineData("change split", "outputs differ")]
    [InlineData("payments swapped", "outputs differ")]
    [InlineData("payment dropped", "outputs differ")]
    [InlineData("lock time", "lock time is 0")]
    [InlineData("version", "version is 1")]
    [InlineData("sequence", "sequence numbers")]
    [InlineData("inputs swapped", "another order")]
    [InlineData("cancelled to a deposit address", "outputs differ")]
    [InlineData("cancelled to far change", "use one up to 50")]
    public void A_replacement_differs_from_the_approved_payment_in_its_change_alone(string name, string? fault)
    {
        var next = name switch
        {
            "less change" => Bump(Inputs()),
            "no change" => Payments(Inputs()),
            "cancelled" => Inputs().Return(_ours, 1, ChangeIndex + 20, 1_990_000),
            "cancelled at once" => Inputs(new PsbtDraft()).Return(_ours, 1, 0, 1_990_000),
            "more change" => Payments(Inputs()).Return(_ours, 1, ChangeIndex, Change + 1),
            "other change address" => Payments(Inputs()).Return(_ours, 1, ChangeIndex + 1, Less),
            "change to a deposit address" => Payments(Inputs()).Return(_ours, 0, ChangeIndex, Less),
            "change split" => Bump(Inputs()).Return(_ours, 1, ChangeIndex, 1_000),
            "payments swapped" => Inputs().Pay(Bob, Paid).Pay(Alice, Paid).Return(_ours, 1, ChangeIndex, Less),
            "payment dropped" => Inputs().Pay(Alice, Paid).Return(_ours, 1, ChangeIndex, Less + Paid),
            "lock time" => Bump(Inputs(new PsbtDraft())),
            "version" => Bump(Inputs(new PsbtDraft { LockTime = LockTime, TransactionVersion = 1 })),
            "sequence" => Bump(Inputs(new PsbtDraft { LockTime = LockTime, Sequence = TransactionInput.Final })),
            "inputs swapped" => Bump(Inputs().ReverseInputs()),
            "cancelled to a deposit address" => Inputs().Return(_ours, 0, 0, 1_990_000),
            "cancelled to far change" => Inputs().Return(_ours, 1, ChangeIndex + 21, 1_990_000),
            _ => throw new ArgumentOutOfRangeException(nameof(name)),
        };

        var refusal = Check(Payments(Inputs()).Return(_ours, 1, ChangeIndex, Change), next);
        if (fault is null)
            Assert.Null(refusal);
        else
            Assert.Contains(fault, refusal, StringComparison.Ordinal);
    }

    [Fact]
    public void A_payment_to_an_own_deposit_address_is_kept_like_any_other()
    {
        PsbtDraft Moving(ulong amount) => Inputs().Return(_ours, 0, 5, amount).Return(_ours, 1, 0, Less);
        Assert.Contains("outputs differ", Check(Moving(1_400_000), Moving(1_399_000)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_replacement_cannot_sign_an_input_that_approvers_took_for_somebody_elses()
    {
        // Both coins lie at one address, so the paths that sign are the same.
        PsbtDraft Naming(int named) =>
            Bump(
                new PsbtDraft()
                    .Spend(_ours, 0, Coin, change: fields => fields.RemoveRange(0, named == 0 ? 0 : 1))
                    .Spend(_ours, 0, Coin, change: fields => fields.RemoveRange(0, named == 1 ? 0 : 1))
            );
        Assert.Null(Check(Naming(0), Naming(0)));
        Assert.Contains("sign an input", Check(Naming(0), Naming(1)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_replacement_cannot_give_an_unproven_input_another_amount()
    {
        var coin = new Outpoint(new TransactionId(EthereumSamples.SomeHash), 0);
        PsbtDraft Worth(ulong amount) => new PsbtDraft().Spend(_ours, 0, coin, amount).Pay(Alice, Paid);
        Assert.Contains("another amount", Check(Worth(Paid + 1_000), Worth(Paid + 9_000)), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _ours.Dispose();
        _theirs.Dispose();
    }

    private PsbtDraft Inputs(PsbtDraft? empty = null) =>
        (empty ?? new PsbtDraft { LockTime = LockTime }).Spend(_ours, 1, Coin).Spend(_ours, 2, Coin);

    private PsbtDraft Payments(PsbtDraft inputs) => inputs.Pay(Alice, Paid).Pay(Bob, Paid);

    private PsbtDraft Bump(PsbtDraft inputs) => Payments(inputs).Return(_ours, 1, ChangeIndex, Less);

    private string? Check(PsbtDraft approved, PsbtDraft next)
    {
        var (first, second, account) = (approved.Build(), next.Build(), _ours.Account);
        var request = ReplacementTests.Approved(SigningAlgorithm.BitcoinTransaction, first.ToBytes(), Ceiling, account.Path, account.Key);
        var (before, after) = (PsbtReading.Of(first, account).Value, PsbtReading.Of(second, account).Value);
        return Replacement.Check(request, before, second.ToBytes(), after, account.Key.PublicKey).Refusal?.Detail;
    }
}
