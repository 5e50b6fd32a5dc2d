using System.Text.Json;
using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>Examines a chain's nodes for all callers of a silo: one examination at a time, and at most one in a poll interval.</summary>
internal sealed class ChainChecker(ChainLink chain, TimeProvider time)
{
    private static readonly TimeSpan CacheLife = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan CachePatience = TimeSpan.FromSeconds(2);

    private readonly SharedCall<ChainExamination> _examination = new() { OnThreadPool = true };

    public async Task<Answer<ChainCheckReport>> CheckAsync(bool cached, CancellationToken cancellationToken)
    {
        var examination = _examination.RunAsync(chain.ExamineAsync, Freshness.NoOlderThan(cached ? CacheLife : chain.PollInterval, time));
        if (cached && !await examination.EndsWithinAsync(CachePatience, time, cancellationToken))
            return new Refusal(RefusalCode.ChainUnavailable, "the blockchain nodes are being checked; repeat the call");

        var found = await examination.WaitAsync(cancellationToken);
        return new ChainCheckReport(
            chain.Name,
            chain.Id,
            Word(found.Fitness),
            found.Began,
            found.Quorum,
            [.. found.Nodes.Select(ReportOf)]
        );
    }

    private static CheckedNodeReport ReportOf(NodeExamination node) =>
        new(
            node.Name,
            Word(node.Fitness),
            node.Height is { } height ? long.CreateSaturating(height) : null,
            node.Problem,
            [.. node.Findings.Select(ReportOf)]
        );

    private static CheckedMethodReport ReportOf(NeedFinding finding) =>
        new(
            finding.Need.Method,
            finding.Need.Use,
            Word(finding.Result),
            Word(finding.Fitness),
            finding.Detail,
            finding.Result is ProbeResult.Missing or ProbeResult.Wrong ? finding.Need.Without : null
        );

    private static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
