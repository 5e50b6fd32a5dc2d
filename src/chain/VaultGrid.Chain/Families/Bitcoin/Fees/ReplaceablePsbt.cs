using NBitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>A PSBT as NBitcoin reads it, and the replacements that can be built of it.</summary>
internal sealed class ReplaceablePsbt
{
    private readonly AccountScripts _account;
    private readonly PSBT _psbt;
    private readonly List<PlannedOutput> _outputs;
    private readonly int _change;
    private readonly ulong _spent,
        _fee;

    // A cancellation's only output.
    private readonly PlannedOutput _refund;

    private ReplaceablePsbt(AccountScripts account, PSBT psbt)
    {
        (_account, _psbt) = (account, psbt);
        _outputs = [.. psbt.Outputs.Select(one => new PlannedOutput(one.ScriptPubKey, (ulong)one.Value.Satoshi, account.PlaceOf(one)))];
        _change = _outputs.FindLastIndex(output => output.Place?.Branch == Place.Change);
        _spent = (ulong)psbt.Inputs.Sum(input => input.GetTxOut()!.Value.Satoshi);
        _fee = _spent - (ulong)psbt.Outputs.Sum(output => output.Value.Satoshi);

        var firstChange = new Place(Place.Change, 0);
        _refund = _change >= 0 ? _outputs[_change] : new PlannedOutput(account.ScriptAt(firstChange), 0, firstChange);
    }

    private int Inputs => _psbt.Inputs.Count;

    // The most that a cancellation can pay and still return more than dust.
    private ulong MostToCancel => _spent - Math.Min(_spent, _refund.Dust);

    public static Outcome<ReplaceablePsbt> Of(BitcoinAccount account, Psbt last)
    {
        if (last.Version != 0 || last.Inputs.Any(input => input.IsFinal))
            return Unsupported();

        // What the enclave's decoder refuses, such as an input without its amount, was never signed.
        if (PsbtReading.Of(last, account).Refusal is { } refusal)
            return refusal;
        try
        {
            return new ReplaceablePsbt(AccountScripts.Of(account), PSBT.Load(last.ToBytes(), PsbtBuilder.AnyNetwork));
        }
        catch (Exception fault) when (fault is FormatException or ArgumentException)
        {
            return Unsupported();
        }

        static Refusal Unsupported() =>
            new(RefusalCode.InputUnsupported, "a replacement is made from the PSBT as it was prepared: of version 0, and not finalised");
    }

    public ulong LeastCancellationFee(FeeQuote fees) => LeastFee([_refund], fees);

    public ulong CeilingWithRoom(FeeRate room, FeeQuote fees) => LeastCancellationFee(fees) + room.For(SizeOf(_outputs).Longest(Inputs));

    public Outcome<PreparedPsbt> Cancel(FeeQuote fees, ulong ceiling)
    {
        fees = Affordable(fees, ceiling);
        var least = LeastCancellationFee(fees);
        if (least > MostToCancel)
        {
            return new Refusal(
                RefusalCode.ChainFunds,
                $"a cancellation must pay {Btc(least)}{Why([_refund], fees)}, and its coins hold {Btc(_spent)}: wait"
            );
        }

        if (least > ceiling)
            return CeilingTooLow($"a cancellation must pay {Btc(least)}{Why([_refund], fees)}", least, ceiling);
        var fee = Math.Clamp(fees.Rate.For(SizeOf([_refund]).Longest(Inputs)), least, Math.Min(ceiling, MostToCancel));
        return Build([_refund with { Amount = _spent - fee }], fee);
    }

    public Outcome<PreparedPsbt> SpeedUp(FeeQuote fees, ulong ceiling)
    {
        const string WayOut = "wait, or cancel it and pay again";
        fees = Affordable(fees, ceiling);
        if (_change < 0)
            return new Refusal(RefusalCode.ChainFunds, $"the transaction has no change to take a higher fee from: {WayOut}");

        // Change keeps at least its dust limit, or goes to the miner whole.
        var (change, outputs) = (_outputs[_change], _outputs.ToList());
        var available = _fee + change.Amount;
        var keepsChange = LeastFee(outputs, fees) + change.Dust <= available;
        if (!keepsChange)
            outputs.RemoveAt(_change);
        if (!keepsChange && (outputs.Count == 0 || LeastFee(outputs, fees) > available))
        {
            var needs = $"a speed-up must pay {Btc(LeastFee(_outputs, fees) - _fee)} more{Why(_outputs, fees)}";
            return new Refusal(RefusalCode.ChainFunds, $"{needs}, and the change is {Btc(change.Amount)}: {WayOut}");
        }

        var size = SizeOf(outputs);
        var (least, most) = keepsChange ? (LeastFee(outputs, fees), available - change.Dust) : (available, available);
        var cancelling = new ReplacementRules(size.Shortest(Inputs), SizeOf([_refund]).Longest(Inputs), fees.Increment);
        var cancelFee = cancelling.LeastAfter(least);
        if (cancelFee > MostToCancel)
            return new Refusal(RefusalCode.ChainFunds, $"a speed-up would leave too little of its coins to cancel it: {WayOut}");
        if (cancelFee > ceiling)
        {
            var needs = $"a speed-up must pay {Btc(least)}{Why(outputs, fees)}, and leave room to cancel it";
            return CeilingTooLow(needs, cancelFee, ceiling);
        }

        most = Math.Min(most, cancelling.MostBefore(Math.Min(ceiling, MostToCancel)));
        var fee = Math.Clamp(fees.Rate.For(size.Longest(Inputs)), least, most);
        if (keepsChange)
            outputs[_change] = change with { Amount = available - fee };
        return Build(outputs, fee);
    }

    private static string Btc(ulong satoshi) => $"{BitcoinAmount.ToBitcoin(satoshi)} BTC";

    private static Refusal CeilingTooLow(string needs, ulong needed, ulong ceiling) =>
        new(RefusalCode.ChainFee, $"{needs}; the fee ceiling is {Btc(ceiling)}: give a fee ceiling of at least {Btc(needed)}")
        {
            Reason = ReasonKind.Other,
        };

    // One node's increment must not keep a payment from being replaced at the others.
    private FeeQuote Affordable(FeeQuote fees, ulong ceiling) =>
        fees.QuorumIncrement is { } lower && LeastCancellationFee(fees) > Math.Min(ceiling, MostToCancel)
            ? fees with
            {
                Increment = lower,
            }
            : fees;

    private SignedSize SizeOf(List<PlannedOutput> outputs) => new(_account, outputs.Select(output => output.Script));

    private ulong LeastFee(List<PlannedOutput> outputs, FeeQuote fees)
    {
        var rules = new ReplacementRules(SizeOf(_outputs).Shortest(Inputs), SizeOf(outputs).Longest(Inputs), fees.Increment);
        return Math.Max(rules.LeastAfter(_fee, fees.DescendantFees), fees.Minimum.For(rules.Size));
    }

    private string Why(List<PlannedOutput> outputs, FeeQuote fees)
    {
        if (LeastFee(outputs, fees) > LeastFee(outputs, fees with { Minimum = default }))
            return $" while the blockchain nodes take nothing below {fees.Minimum}";
        return fees.DescendantFees > 0 ? " with the fees of the transactions that spend its outputs" : "";
    }

    private Outcome<PreparedPsbt> Build(List<PlannedOutput> outputs, ulong fee) =>
        PreparedPsbt.Of(PsbtBuilder.Rebuild(_account, _psbt, outputs), _account.Account, fee);
}
