using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace VaultGrid.Benchmarks;

/// <summary>Signatures in approved batches, the whole way: over REST to one silo on SQLite, with the audit log on.</summary>
internal static class BatchRows
{
    public const string Name = "signatures in approved batches of 100, against Vault's batches";

    public const int Size = 100,
        InRound = 200;

    public static async Task MeasureAsync(Report report, Effort effort, SigningGrid grid, CancellationToken cancellationToken)
    {
        Progress.Say("batches over REST");
        await WarmUpAsync(effort, grid, cancellationToken);
        var rates = new List<double>();
        for (var round = -effort.WarmUps; round < effort.Rounds; round++)
        {
            var rate = await RoundAsync(grid, effort.Count(InRound), cancellationToken);
            if (round >= 0)
                rates.Add(rate);
            else
                await grid.SettleAsync(cancellationToken);
        }

        report.Add(Name, "1/s", Sample.Of(rates), TransitRows.Batches("Vault"));
    }

    /// <summary>Rounds for a comparison, each after one of the transit engine, if there is one.</summary>
    public static async IAsyncEnumerable<Row[]> RoundsAsync(Effort effort, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var transit = await TransitServer.StartAsync(cancellationToken);
        await using var grid = await SigningGrid.BringUpAsync(cancellationToken);
        await WarmUpAsync(effort, grid, cancellationToken);
        var peer = transit is null ? null : TransitRows.Batches(transit.Name);
        while (true)
        {
            double? theirs = transit is null ? null : await TransitRows.BatchRoundAsync(transit, effort, cancellationToken);
            var rate = await RoundAsync(grid, effort.Count(InRound), cancellationToken);
            await grid.SettleAsync(cancellationToken);
            yield return [new(Name, "1/s", rate, Peer: peer, PeerValue: theirs)];
        }
    }

    // The batches of all rounds are too few requests for the silo to compile their way for good.
    private static Task WarmUpAsync(Effort effort, SigningGrid grid, CancellationToken cancellationToken) =>
        new Signer(effort, grid, grid.Rest, cancellationToken).WarmUpAsync();

    // Batches are made before the round and signatures verified after it.
    private static async Task<double> RoundAsync(SigningGrid grid, int count, CancellationToken cancellationToken)
    {
        var batches = Enumerable.Range(0, count).Select(at => Make(grid, at)).ToList();
        var answers = new Outcome<RequestStatus>[count];
        GC.Collect();
        var run = await Callers.RunAsync(Signer.Many, count, async at =>
            answers[at] = await grid.Rest.ExecuteApprovedAsync(batches[at].Submission, batches[at].Approvals, cancellationToken)
        );
        Parallel.For(0, count, at =>
        {
            if (answers[at].Then(status => BatchSignatures.Verify(batches[at].Request, status)).Refusal is { } refusal)
                throw new BenchmarkException($"a batch was not signed: {refusal}");
        });
        return run.PerSecond * Size;
    }

    private static ApprovedBatch Make(SigningGrid grid, int account)
    {
        var items = new BatchDocument(Enumerable.Range(0, Size).Select(_ => new BatchItem(RandomNumberGenerator.GetBytes(Hash256.Length))));
        var (document, approvals) = grid.Factory.Approve($"m/44'/60'/0'/0/{account}", items.SubjectFor(SigningAlgorithm.EcdsaSecp256k1));
        return new ApprovedBatch(
            (SignRequest)document.Request,
            new RequestSubmission(document.Utf8, items.ToBytes()),
            [.. approvals.Select(approval => new RequestApproval(approval.Certificate, approval.Signature))]
        );
    }

    private sealed record ApprovedBatch(SignRequest Request, RequestSubmission Submission, IReadOnlyList<RequestApproval> Approvals);
}
