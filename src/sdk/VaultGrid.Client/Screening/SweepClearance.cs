using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>The sweeper's own check that a transfer moves only deposits which were cleared.</summary>
internal static class SweepClearance
{
    /// <summary>True where signed clearances cover all that the transfer spends.</summary>
    public static bool Covers(KeyPolicy policy, Hash256 key, SweepStatus sweep, SigningReading transfer, bool spendsCoins)
    {
        var cleared = (sweep.Clearances ?? [])
            .Select(one => SheetOf(one, policy))
            .OfType<ScreeningSheet>()
            .Where(sheet => sheet.Key == key)
            .DistinctBy(sheet => sheet.Uses[0])
            .ToList();
        if (spendsCoins)
            return !transfer.Spends.Except(cleared.Select(sheet => sheet.Uses[1])).Any();
        if (transfer is not { Parts: [var part], Effects: [{ Amount: { } amount } moved] })
            return false;

        var left = amount;
        foreach (var line in cleared.Where(sheet => sheet.Paths[0] == part.Path.ToString()).Select(sheet => sheet.Lines[0]))
        {
            if ((line.Chain, line.Asset) == (moved.Chain, moved.Asset))
                left = left.TrySubtract(line.Amount ?? default, out var rest) ? rest : UInt256.Zero;
        }

        return left.IsZero;
    }

    private static ScreeningSheet? SheetOf(ScreeningStatus status, KeyPolicy policy)
    {
        var hash = ScreeningSheet.HashOf(status.Sheet.Span);
        var verdicts = status
            .Verdicts.Where(one => one.Time >= DateTimeOffset.UnixEpoch)
            .Select(one => (one.StatementOn(hash), one.Certificate, one.Signature));
        return
            ScreeningSheet.Parse(status.Sheet.Span).Is(out var sheet, out _)
            && sheet is { Kind: SheetKind.Deposit, Paths: [_], Uses: [_, _], Lines: [_] }
            && DepositClearance.Holds(policy, verdicts)
            ? sheet
            : null;
    }
}
