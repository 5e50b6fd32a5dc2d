using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Totals;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Safety;

/// <summary>Asks the holders of keys with totals for their counts. A key without totals costs one call for each of its policies.</summary>
[Reentrant]
internal sealed class KeyLimitsGrain(KeyTotals totals, AuthoritiesView authorities, IOptions<GridGrainOptions> options, TimeProvider time)
    : Grain,
        IKeyLimitsGrain
{
    // Well below what an enclave takes at a time, so that signatures find room.
    private const int KeysAtOnce = 16;

    // By the policy's hash; null for one without totals.
    private readonly Dictionary<Hash256, PolicyRules?> _rules = [];
    private readonly SharedCall<KeyLimitsReport> _survey = new();

    public async Task<Answer<KeyLimitsReport>> ListAsync(Hash256? key, CancellationToken cancellationToken)
    {
        if (key is not null)
            return await SurveyAsync(key, cancellationToken);

        // With reuseIf, a survey that threw is repeated at once.
        var freshness = Freshness.NoOlderThan(options.Value.SafetyEvery, time);
        var survey = _survey.RunAsync(() => SurveyAsync(only: null, CancellationToken.None), freshness, reuseIf: _ => true);
        return await survey.WaitAsync(cancellationToken);
    }

    private async Task<KeyLimitsReport> SurveyAsync(Hash256? only, CancellationToken cancellationToken)
    {
        var inventory = await GridInventory.TakeAsync(GrainFactory, authorities, isFresh: only is not null, cancellationToken);
        var copies = inventory.Nodes.Values.SelectMany(node => node.Keys, (node, held) => (node.Node, Held: held)).ToList();
        foreach (var superseded in _rules.Keys.Except(copies.Select(copy => copy.Held.Policy)).ToList())
            _rules.Remove(superseded);

        var found = new List<KeyLimits>();
        foreach (
            var some in copies.Where(copy => copy.Held.Key == (only ?? copy.Held.Key)).GroupBy(copy => copy.Held.Key).Chunk(KeysAtOnce)
        )
            found.AddRange((await Task.WhenAll(some.Select(same => ReadAsync([.. same], cancellationToken)))).OfType<KeyLimits>());
        return new([.. found.OrderBy(key => $"{key.KeyId} {key.Key}", StringComparer.Ordinal)]);
    }

    private async Task<KeyLimits?> ReadAsync(List<(NodeId Node, HeldKeyReport Held)> copies, CancellationToken cancellationToken)
    {
        var newest = copies.MaxBy(copy => copy.Held.PolicyNumber).Held;
        var nodes = copies.ConvertAll(copy => copy.Node);
        if (await RulesAsync(newest, nodes, cancellationToken) is not { } rules)
            return null;
        var views = await totals.ReadAsync(newest.Key, rules, nodes, cancellationToken);
        return new KeyLimits
        {
            Key = newest.Key,
            KeyId = newest.KeyId,
            Clusters = [.. nodes.Select(node => node.Cluster).Distinct().OrderBy(cluster => cluster.Number)],
            Silent = [.. views.Count == 0 ? nodes : views.SelectMany(view => view.Silent).Distinct()],
            Totals = [.. views.Select(TotalText.Report)],
        };
    }

    private async Task<PolicyRules?> RulesAsync(HeldKeyReport key, List<NodeId> nodes, CancellationToken cancellationToken)
    {
        if (_rules.TryGetValue(key.Policy, out var known))
            return known;
        foreach (var node in nodes)
        {
            var told = await totals.Reach(node).AskAsync(new DescribeKeyCall(key.Key), cancellationToken);
            if (told.Then(evidence => KeyPolicy.Parse(evidence.Policy.Span)).Is(out var policy, out _) && policy.Number >= key.PolicyNumber)
                return _rules[policy.Hash()] = policy.Rules is { HasTotals: true } ? policy.Rules : null;
        }

        return null;
    }
}
