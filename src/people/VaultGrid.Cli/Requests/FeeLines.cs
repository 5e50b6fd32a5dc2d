using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Requests;

/// <summary>As in the console, "fee at most" is all that a request's approvals allow, and not the first attempt's fee.</summary>
internal static class FeeLines
{
    private const string Total = "fee at most";

    private static readonly string[] BeyondFirstAttempt = ["fee ceiling", "fee ceilings", "gap fees"];

    /// <summary>The facts, with the total after its parts where there are several.</summary>
    public static IReadOnlyList<SummaryLine> WithTotal(IReadOnlyList<SummaryLine> facts, RequestFile file)
    {
        var lines = facts.Select(fact => fact.Label == Total ? new SummaryLine("first attempt", fact.Value) : fact).ToList();
        var lastPart = lines.FindLastIndex(line => BeyondFirstAttempt.Contains(line.Label));
        if (lastPart < 0 || file.Request.Request is not SignRequest sign)
            return facts;

        var fees = MaxFee.Of(sign, file.Document);
        var totals = fees.Select(fee => new SummaryLine(Total, fees.Count == 1 ? fee.Amount : $"{fee.Amount} on {fee.Chain}"));
        lines.InsertRange(lastPart + 1, totals);
        return lines;
    }
}
