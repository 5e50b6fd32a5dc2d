using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>Compares a Bitcoin transaction with the approved one that it replaces. Both spend the same outputs.</summary>
internal static class PsbtReplacement
{
    // Wallets stop looking for coins after this many unused addresses (BIP-44).
    private const uint GapLimit = 20;

    /// <summary>Says why a transaction is neither a fee bump nor a cancellation; null where it is one of them.</summary>
    public static string? Fault(PsbtLayout approved, PsbtLayout next)
    {
        foreach (var (outpoint, output) in approved.Spent)
        {
            if (!output.Equals(next.Spent[outpoint]))
                return $"gives another amount or script for the input {outpoint}";
        }

        // Approvers were told that somebody else brings such an input.
        if (!next.Signed.All(approved.Signed.Contains))
            return "has the account sign an input that it doesn't sign in the approved one";

        var fault = BumpFault(approved, next);
        return fault is not null && PaysNobody(next) ? CancellationFault(approved, next) : fault;
    }

    /// <summary>True where every output is change.</summary>
    public static bool PaysNobody(PsbtLayout layout) =>
        !layout.ChangeIndexes.IsEmpty && layout.ChangeIndexes.All(index => index is not null);

    private static string? BumpFault(PsbtLayout approved, PsbtLayout next)
    {
        var (before, after) = (approved.Transaction, next.Transaction);
        if (after.Version != before.Version)
            return NoBump($"its version is {after.Version}, not {before.Version}");
        if (after.LockTime != before.LockTime)
            return NoBump($"its lock time is {after.LockTime}, not {before.LockTime}");
        if (!InputsOf(after).SequenceEqual(InputsOf(before)))
            return NoBump("its inputs have another order or other sequence numbers");
        return OnlyChangeShrinks(approved, after) ? null : NoBump("its outputs differ in amount, address or order");
    }

    private static bool OnlyChangeShrinks(PsbtLayout approved, BitcoinTransaction next)
    {
        var kept = 0;
        foreach (var (output, changeIndex) in approved.Transaction.Outputs.Zip(approved.ChangeIndexes))
        {
            var isChange = changeIndex is not null;
            if (kept < next.Outputs.Length && (isChange ? IsAtMost(next.Outputs[kept], output) : next.Outputs[kept].Equals(output)))
                kept++;
            else if (!isChange)
                return false;
        }

        return kept == next.Outputs.Length;
    }

    // No approver sees where a cancellation leaves the coins, so it has to be where the wallet finds them.
    private static string? CancellationFault(PsbtLayout approved, PsbtLayout next)
    {
        var (highest, allowed) = (next.ChangeIndexes.Max(), (approved.ChangeIndexes.Max() ?? 0) + GapLimit);
        return highest > allowed
            ? $"cancels it to the change address {highest}, where a wallet may not look: use one up to {allowed}"
            : null;
    }

    private static bool IsAtMost(TransactionOutput next, TransactionOutput approved) =>
        next.Amount <= approved.Amount && PublicBytes.Equal(next.Script.Span, approved.Script.Span);

    private static IEnumerable<(Outpoint Spends, uint Sequence)> InputsOf(BitcoinTransaction transaction) =>
        transaction.Inputs.Select(input => (input.Spends, input.Sequence));

    private static string NoBump(string difference) =>
        $"{Replacement.Neither}: {difference}. A fee bump only shrinks change, and a cancellation pays only to change addresses";
}
