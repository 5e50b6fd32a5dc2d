using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Authorities;

/// <summary>Keeps the newest CAs and lists and brings them round. Whoever uses them verifies them again.</summary>
internal sealed partial class AuthoritiesGrain(
    [Kept("authorities")] Kept<AuthoritiesState> kept,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<AuthoritiesGrain> logger
) : Grain, IAuthoritiesGrain
{
    public Task<Answer<AuthoritiesBundle>> GetAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<AuthoritiesBundle>>(
            kept.State.Set.IsEmpty
                ? new Refusal(RefusalCode.ResourceUnknown, "no authorities have been published yet")
                : new AuthoritiesBundle(kept.State.Set)
        );

    public async Task<Answer<AuthoritiesBundle>> LearnAsync(AuthoritiesBundle bundle, CancellationToken cancellationToken)
    {
        var hasLaterRoot = AuthorityMergeStep.RootsIn(bundle.Bundle.Span) > Math.Max(1, AuthorityMergeStep.RootsIn(kept.State.Set.Span));
        var rootChanges = hasLaterRoot ? await RootChangesAsync(cancellationToken) : [];
        if (
            !AuthorityMergeStep.Add(kept.State.Set.Span, bundle.Bundle.Span, time.GetUtcNow(), rootChanges).Is(out var set, out var refusal)
        )
            return refusal;

        var next = set.ToBytes();
        if (!PublicBytes.Equal(next, kept.State.Set.Span))
        {
            await kept.WriteAsync(state => state with { Set = next }, cancellationToken);
            LogLearned(logger, set.Authorities.Length);
        }

        return new AuthoritiesBundle(next);
    }

    public async Task<Answer<PublishedAuthorities>> PublishAsync(AuthoritiesBundle bundle, CancellationToken cancellationToken)
    {
        var learned = await LearnAsync(bundle, cancellationToken);
        if (!learned.ToOutcome().Is(out var all, out var refusal))
            return refusal;

        var nodes = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var roots = AuthorityMergeStep.RootsIn(bundle.Bundle.Span);
        var verdicts = await Task.WhenAll(nodes.Nodes.Select(node => BringAsync(node, all, roots, cancellationToken)));
        return new PublishedAuthorities([.. verdicts]);
    }

    private async Task<IReadOnlyList<ApprovedRecord>> RootChangesAsync(CancellationToken cancellationToken)
    {
        var nodes = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var told = await Task.WhenAll(
            nodes.Nodes.Select(node => RecordPages.ReadAsync(GrainFactory.Enclave(node), RecordChain.Root, cancellationToken))
        );
        return
        [
            .. told.SelectMany(outcome => outcome.Is(out var records, out _) ? records : [])
                .Where(record => record.Chain == RecordChain.Root)
                .OrderBy(record => record.Number)
                .Select(record => record.Record),
        ];
    }

    // An enclave takes the lists under its own Roots and leaves the rest, which the publisher must be told.
    private async Task<Refusal?> LackOfRootAsync(NodeId node, int roots, CancellationToken cancellationToken) =>
        roots > 1
        && (await GrainFactory.Enclave(node).AskAsync(new StatusCall(), cancellationToken)).Is(out var status, out _)
        && status.RootChanges + 1 < (ulong)roots
            ? new Refusal(RefusalCode.StateStale, $"it lacks Root {status.RootChanges + 2}, which needs an approved change-root")
            : null;

    private async Task<NodeVerdict> BringAsync(NodeId node, AuthoritiesBundle bundle, int roots, CancellationToken cancellationToken)
    {
        try
        {
            // A node asks a witness that hangs several times: longer than the publisher waits for all of them.
            var outcome = await GrainFactory
                .Enclave(node)
                .AskAsync(new AddAuthoritiesCall(bundle.Bundle), cancellationToken)
                .WaitAsync(1.5 * options.Value.EnclaveTimeout, time, cancellationToken);
            var refusal = outcome.Refusal ?? await LackOfRootAsync(node, roots, cancellationToken);
            return new NodeVerdict(node, refusal is null ? null : Refused.Of(refusal));
        }
        catch (TimeoutException)
        {
            return new NodeVerdict(
                node,
                Refused.Of(new Refusal(RefusalCode.WitnessPending, "it waits for other members of its cluster, which don't answer"))
            );
        }
    }
}
