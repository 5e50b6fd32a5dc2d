using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>Verifies who has compared a filed request with an order, under the reader's CAs and over the bytes that are shown.</summary>
internal static class Comparisons
{
    public static RequestView WithComparisons(this RequestView view, Invocation run, RequestDocument request)
    {
        // Every transaction, since only the grid says which are the wallet's. Nobody approves a closed request.
        if (view.Context.Status is not { State: "open" } status || !SignsTransactions(request.Request))
            return view;
        var verified = (status.Comparisons ?? [])
            .Select(one =>
                ComparisonStatement.Verify(request.Hash, one.Certificate.Span, one.Signature.Span, run.GridAuthorities.Current, run.Now)
            )
            .ToList();
        List<string> clients = [.. verified.Where(one => one.Refusal is null).Select(one => $"client/{one.Value.Name}").Distinct()];
        if (clients.Count > 0)
            return view with { ComparedBy = clients };

        var cause = verified is [{ Refusal: { } refusal }, ..]
            ? $" (the grid shows a comparison that doesn't count: {refusal.Detail})"
            : "";
        var warning = $"no client has compared this request with an order{cause}: check its hash with the requester";
        return view with { Warnings = [.. view.Warnings, new SummaryLine(SummaryLine.WarningLabel, warning)] };
    }

    private static bool SignsTransactions(Request request) =>
        request is SignRequest sign && ChainFamilies.All.Any(family => family.TransactionAlgorithm == sign.Algorithm);
}
