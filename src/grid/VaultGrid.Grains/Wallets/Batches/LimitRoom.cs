using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Tries a batch's signatures against the key's limits, as if nothing had been spent and every administrator approved. What fails here
/// would fail after its approvals. Holders who pool their totals count as one enclave; those of a dealt key have fixed parts.
/// </summary>
/// <param name="policy">The key's policy, which has rules.</param>
/// <param name="enclaves">How many enclaves hold the key.</param>
/// <param name="signers">How many of them count each signature.</param>
/// <param name="partOf">One enclave's part of a limit.</param>
internal sealed class LimitRoom(KeyPolicy policy, int enclaves, int signers, Func<UInt256, UInt256> partOf)
{
    private readonly Dictionary<RuleLimit, UInt256[]> _counts = [];

    public static async Task<LimitRoom> OfAsync(
        IGrainFactory grains,
        MemberList memberList,
        WalletKey key,
        CancellationToken cancellationToken
    )
    {
        if (key.Kind.Custody() != KeyCustody.Dealt)
            return new LimitRoom(key.Policy, enclaves: 1, signers: 1, limit => limit);

        // A cluster of another grid counts as one node, which refuses least.
        var sizes = new List<int>();
        foreach (var cluster in key.Clusters)
        {
            var nodes = (await grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(cancellationToken)).Nodes;
            sizes.Add(Math.Max(1, (await memberList.AmongAsync(nodes, cancellationToken)).Length));
        }

        var parts = (ulong)(sizes.Count * sizes.Order().ElementAt(key.Threshold - 1));
        return new LimitRoom(key.Policy, sizes.Sum(), key.Threshold, limit => limit.Divide(parts, out _).Times((ulong)key.Threshold));
    }

    /// <summary>Counts one more signature. Answers why no approval could have it signed, if none could.</summary>
    public Refusal? Take(SigningReading reading, string address, DateTimeOffset now)
    {
        if (policy.Rules!.Judge(reading, address, policy.Quorum) is not Judgement.Permitted permitted)
            return Refused("don't permit this transaction");

        var claim = new RuleClaim
        {
            Approvers = policy.Admins,
            ClearedBy = policy.Rules.Screeners,
            Now = now,
            Since = _ => DateTimeOffset.UnixEpoch,
        };
        LimitUse? unheld = null;
        var verdict = permitted.Settlement.Decide(claim, use =>
        {
            var fits = WithRoomFor(use).Count == signers;
            unheld = fits ? unheld : use;
            return fits;
        });
        if (verdict is RuleVerdict.Lacking lacking)
            return Refused(Why(lacking.Permits[0].Lack, unheld));
        foreach (var use in ((RuleVerdict.Admitted)verdict).Limits)
        {
            foreach (var enclave in WithRoomFor(use))
                _counts[use.Limit][enclave] = _counts[use.Limit][enclave].Plus(use.Amount);
        }

        return null;
    }

    // The grid asks a key's enclaves in a fixed order.
    private List<int> WithRoomFor(LimitUse use)
    {
        if (!_counts.TryGetValue(use.Limit, out var counts))
            _counts[use.Limit] = counts = new UInt256[enclaves];
        var part = partOf(use.Limit.Most);
        return [.. Enumerable.Range(0, enclaves).Where(enclave => counts[enclave].Plus(use.Amount) <= part).Take(signers)];
    }

    private string Why(RuleLack lack, LimitUse? unheld) =>
        lack switch
        {
            RuleLack.Each => "let one signature move less than this ('each'): split the batch",
            RuleLack.Total when unheld is { Limit.IsOnFees: true } =>
                "have a 'fee-total' that doesn't hold the batch's fees: split it, wait for lower fees, or raise it",
            RuleLack.Total when unheld is not null && unheld.Amount > partOf(unheld.Limit.Most) =>
                $"have a 'total' in {unheld.Limit.Symbol} that is too small for this signature: pay less at once, or raise it",
            RuleLack.Total => "have a 'total' that the payouts before this one use up: split the batch, or raise it",
            _ => "have no permit for this that approvals can satisfy",
        };

    private Refusal Refused(string why) => new(RefusalCode.PolicyRules, $"the rules of '{policy.KeyId}' {why}");
}
