using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Replacements by fee (BIP-125). Each has exactly the inputs of the version before, so that only one of all versions can be mined. It pays the rate as far as the ceiling allows, and at least what nodes
/// take for a replacement: <c>chain.fee</c> where that is above the ceiling.
/// </summary>
public static class FeeBump
{
    // What nodes want on top of the replaced fee, for passing on a second version.
    private static readonly FeeRate Increment = FeeRate.PerVByte(1);

    /// <summary>The same payments with less change; <c>chain.funds</c> where the change doesn't cover the increase.</summary>
    public static Outcome<PreparedPsbt> SpeedUp(BitcoinAccount account, Psbt last, FeeRate rate, ulong? feeCeiling = null) => Priced(last, account).Then(before =>
    {
        var outputs = OutputsOf(last, account);
        return outputs.FindLast(output => output.IsChange) is { } change
            ? Replace(account, before, outputs, change, rate, feeCeiling ?? ulong.MaxValue)
            : new Refusal(RefusalCode.ChainFunds, "the transaction has no change to take a higher fee from: cancel it, and pay again");
    });

    /// <summary>Everything back to the account.</summary>
    public static Outcome<PreparedPsbt> Cancel(BitcoinAccount account, Psbt last, FeeRate rate, ulong? feeCeiling = null) => Priced(last, account).Then(before =>
    {
        var outputs = OutputsOf(last, account);
        var origin = outputs.FindLast(output => output.IsChange)?.Origin ?? account.OriginAt(AccountScripts.Change, 0);
        var all = new Output(origin.Script, outputs.Aggregate(0UL, (sum, output) => sum + output.Amount), origin, IsChange: true);
        return Replace(account, before, [all], all, rate, feeCeiling ?? ulong.MaxValue);
    });

    private static Outcome<PreparedPsbt> Priced(Psbt last, BitcoinAccount account) => last.Version == 0 && !last.Inputs.Any(input => input.IsFinal)
        ? PreparedPsbt.Of(last, account)
        : new Refusal(RefusalCode.InputUnsupported, "a replacement is made from the PSBT as it was prepared: of version 0, and not finalised");

    private static Outcome<PreparedPsbt> Replace(BitcoinAccount account, PreparedPsbt last, List<Output> outputs, Output change, FeeRate rate, ulong ceiling)
    {
        var inputs = last.Psbt.Inputs;
        var size = account.SignedSize(inputs.Length, [.. outputs.Select(output => output.Script)]);

        // The rate has to rise too. The last version's was higher than planned if its signatures came out short.
        var lastSize = account.SignedSize(inputs.Length, [.. last.Psbt.Outputs.Select(output => LockingScript.Of(output.Pays.Script))]) - (2 * inputs.Length);
        var least = Math.Max(last.Fee + Increment.For(size), (ulong)((decimal)last.Fee * size / lastSize) + 1);

        // Change keeps at least its dust limit, or goes to the miner whole.
        var available = last.Fee + change.Amount;
        var keepsChange = least + change.Script.Dust <= available;
        if (!keepsChange && (least > available || outputs.Count == 1))
            return new Refusal(RefusalCode.ChainFunds, $"a replacement must pay {least - last.Fee} satoshi more, and only {change.Amount} return to the account");
        var fee = keepsChange ? Math.Clamp(Math.Min(rate.For(size), ceiling), least, available - change.Script.Dust) : available;
        if (fee > ceiling) return new Refusal(RefusalCode.ChainFee, $"a replacement must pay {fee} satoshi, more than the fee ceiling of {ceiling}");

        var creator = new PsbtCreator();
        foreach (var input in inputs) creator.Spend(input);
        foreach (var output in outputs)
        {
            if (!ReferenceEquals(output, change)) creator.Pay(new(output.Amount, output.Script.Bytes), output.Origin);
            else if (keepsChange) creator.Pay(new(available - fee, output.Script.Bytes), output.Origin);
        }

        return creator.Create(last.Psbt.Transaction.LockTime).Then(psbt => PreparedPsbt.Of(psbt, account));
    }

    private static List<Output> OutputsOf(Psbt psbt, BitcoinAccount account) => [.. psbt.Outputs.Select(output => OutputOf(output, account))];

    private static Output OutputOf(PsbtOutput output, BitcoinAccount account)
    {
        var script = LockingScript.Of(output.Pays.Script);
        return output.Keys.FirstOrDefault() is { Path.Steps: [.., <= AccountScripts.Change and var branch, < DerivationPath.Hardened and var index] }
            && account.OriginAt(branch, index) is var origin && origin.Script.Equals(script)
            ? new(script, output.Pays.Amount, origin, branch == AccountScripts.Change)
            : new(script, output.Pays.Amount, Origin: null, IsChange: false);
    }

    private sealed record Output(LockingScript Script, ulong Amount, ScriptOrigin? Origin, bool IsChange);
}
