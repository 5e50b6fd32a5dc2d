using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>The check that a sweep moves only deposits which were cleared. Its sweeper and its screener each make it.</summary>
internal static class SweepClearance
{
    /// <summary>The deposits whose signed clearances cover all that a sweep's sheet spends; null where they don't.</summary>
    public static List<ScreeningSheet>? CoverOf(ScreeningSheet sweep, KeyPolicy policy, IEnumerable<JudgedSheet> deposits)
    {
        var cleared = deposits.Select(one => SheetOf(one, policy)).OfType<ScreeningSheet>().Where(sheet => sheet.Key == sweep.Key).ToList();
        if (SpendsCoins(sweep))
            return sweep.Uses.Except(cleared.Select(sheet => sheet.Uses[1])).Any() ? null : cleared;
        if (
            NonceOf(sweep) is null
            || sweep is not { Paths: [var path], Lines: [{ Kind: EffectKind.Transfer, Source: null, Amount: { } left } moved] }
        )
            return null;

        var cover = cleared
            .Where(sheet => (sheet.Paths[0], sheet.Lines[0].Chain, sheet.Lines[0].Asset) == (path, moved.Chain, moved.Asset))
            .DistinctBy(PlaceOf)
            .ToList();
        foreach (var deposit in cover)
            left = left.TrySubtract(deposit.Lines[0].Amount ?? default, out var rest) ? rest : UInt256.Zero;
        return left.IsZero ? cover : null;
    }

    /// <summary>The nonce of the transaction; null where it spends coins, or is none.</summary>
    public static ulong? NonceOf(ScreeningSheet sweep) =>
        sweep.Uses is [var use]
        && use.Split('/') is [_, "nonce", var digits]
        && ulong.TryParse(digits, CultureInfo.InvariantCulture, out var nonce)
            ? nonce
            : null;

    /// <summary>A deposit's place on the chain, whatever id the silo gives it. One that only a balance shows has none.</summary>
    public static string PlaceOf(ScreeningSheet deposit) =>
        deposit.Uses[1].StartsWith('/') ? deposit.Uses[0] : deposit.Uses[1].ToUpperInvariant();

    // Every other use has a slash.
    private static bool SpendsCoins(ScreeningSheet sweep) => sweep.Uses.All(use => !use.Contains('/', StringComparison.Ordinal));

    private static ScreeningSheet? SheetOf(JudgedSheet deposit, KeyPolicy policy)
    {
        var hash = ScreeningSheet.HashOf(deposit.Sheet.Span);
        var verdicts = deposit
            .Verdicts.Where(one => one.Time >= DateTimeOffset.UnixEpoch)
            .Select(one => (one.StatementOn(hash), one.Certificate, one.Signature));
        return
            ScreeningSheet.Parse(deposit.Sheet.Span).Is(out var sheet, out _)
            && sheet is { Kind: SheetKind.Deposit, Paths: [_], Uses: [_, _], Lines: [_] }
            && DepositClearance.Holds(policy, verdicts)
            ? sheet
            : null;
    }
}
