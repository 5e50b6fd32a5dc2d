using System.Globalization;

namespace VaultGrid.Client;

/// <summary>A whole statement as one text, for programs that serve it: a refusal halfway must not leave half a file.</summary>
internal static class StatementDownload
{
    public static async Task<Outcome<string>> AskAsync(
        IWallet wallet,
        string account,
        string? from,
        string? through,
        CancellationToken cancellationToken
    )
    {
        if (!StatementPeriod.OfDays(from, through, TimeProvider.System.GetUtcNow()).Is(out var period, out var refusal))
            return refusal;
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        var written = await wallet.WriteStatementAsync(account, text, period.Since, period.Before, cancellationToken).ConfigureAwait(false);
        return written.Then<string>(_ => text.ToString());
    }
}
