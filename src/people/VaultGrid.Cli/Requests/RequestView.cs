using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>How a request is printed.</summary>
/// <param name="Context">What is known beside its bytes.</param>
internal sealed record RequestView(ReadingContext Context)
{
    /// <summary>Technical lines fold on a terminal alone: scripts read them from a pipe.</summary>
    public bool ShowsDetails { get; init; } = Console.IsOutputRedirected || Console.IsErrorRedirected;

    /// <summary>What the reader's pins and CAs have against the request.</summary>
    public IReadOnlyList<SummaryLine> Warnings { get; init; } = [];

    /// <summary>The clients whose comparisons with their orders were verified here.</summary>
    public IReadOnlyList<string> ComparedBy { get; init; } = [];

    /// <summary>All that the grid tells this caller about a filed request.</summary>
    public static async Task<ReadingContext> AskAsync(Invocation run, Request request, RequestStatus status)
    {
        var context = await DocumentsAsync(run, request, status);
        return status.State == "open" ? await context.WithRevocationsAsync(run.Grid, run.Cancellation) : context;
    }

    private static async Task<ReadingContext> DocumentsAsync(Invocation run, Request request, RequestStatus status)
    {
        // An administrator's certificate can't ask for every document, so they come with the request.
        if (status.InForce is { } inForce && run.Identity.Certificate.Role == Model.Certificates.CertificateRole.Admin)
            return new ReadingContext
            {
                InForce = inForce,
                Status = status,
                Account = status.Payer?.Account,
                Paid = status.Payer is { } payer ? new PaidPayees(payer.Paid.ToHashSet(StringComparer.Ordinal), payer.IsComplete) : null,
            };
        var context = await ReadingContext.AskAsync(run.Grid, request, run.Cancellation) with { Status = status };
        return await context.WithWalletAsync(run.Grid, request, run.Cancellation);
    }
}
