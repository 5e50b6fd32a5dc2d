using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Totals;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Tries transactions against what is left of the key's totals, without having any signed or counted.</summary>
internal sealed class TotalsPreview(IGrainFactory grains, KeyTotals totals, TimeProvider time)
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    /// <summary>The enclaves' refusal, where a total is short and nothing else is lacking.</summary>
    /// <param name="terms">The account's terms.</param>
    /// <param name="readings">The transactions, in order.</param>
    /// <param name="callerSigns">True for an own call. Otherwise approvals are tried, where any permit takes them.</param>
    /// <param name="caller">Who asks.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Refusal?> CheckAsync(
        PaymentTerms terms,
        IEnumerable<SigningReading> readings,
        bool callerSigns,
        string caller,
        CancellationToken cancellationToken
    )
    {
        if (terms is not { Key: { } key, Rules.HasTotals: true })
            return null;
        var settlements = SettlementsOf(terms, readings);
        var claim = ClaimOf(caller: null, key.Policy.Admins, key.Policy);
        if (callerSigns || !IsAdmitted(settlements, claim, hasRoom: true))
            claim = ClaimOf(PaymentTerms.ClientNameOf(caller), approvers: [], key.Policy);
        return await CheckAsync(key, settlements, claim, cancellationToken);
    }

    /// <summary>The enclaves' refusal of a transaction with these approvers, where a total is short and nothing else is lacking.</summary>
    public async Task<Refusal?> CheckApprovedAsync(
        PaymentTerms terms,
        SigningReading reading,
        ImmutableArray<PolicyAdmin> approvers,
        CancellationToken cancellationToken
    )
    {
        if (terms is not { Key: { } key, Rules.HasTotals: true })
            return null;
        var claim = ClaimOf(caller: null, approvers, key.Policy);
        return await CheckAsync(key, SettlementsOf(terms, [reading]), claim, cancellationToken);
    }

    private async Task<Refusal?> CheckAsync(
        WalletKey key,
        List<RuleSettlement> settlements,
        RuleClaim claim,
        CancellationToken cancellationToken
    )
    {
        if (!IsAdmitted(settlements, claim, hasRoom: true) || IsAdmitted(settlements, claim, hasRoom: false))
            return null;

        var views = await totals.ReadAsync(key.Key, key.Policy.Rules!, await NodesAsync(key, cancellationToken), cancellationToken);
        views.RemoveAll(view => !IsPlausible(view, key));
        var refusal = new Refusal(RefusalCode.PolicyRules, $"the rules of '{key.Policy.KeyId}' do not permit this now");
        return FirstShort(settlements, claim, views) is { } need ? TotalText.Explain(refusal, [need]) : null;
    }

    // A view takes its time and its number of signers from a single holder, who must not stop payments by lying about them.
    private bool IsPlausible(TotalView view, WalletKey key) =>
        (key.Version is not { } shared || view.Signers == shared.Faulty + 1) && (view.Now - time.GetUtcNow()).Duration() <= ClockTolerance;

    private static List<RuleSettlement> SettlementsOf(PaymentTerms terms, IEnumerable<SigningReading> readings) =>
        [.. readings.Select(terms.Judge).OfType<Judgement.Permitted>().Select(permitted => permitted.Settlement)];

    private static bool IsAdmitted(List<RuleSettlement> settlements, RuleClaim claim, bool hasRoom) =>
        settlements.TrueForAll(one => one.Decide(claim, _ => hasRoom) is RuleVerdict.Admitted);

    private static (TotalView View, UInt256 Amount)? FirstShort(List<RuleSettlement> settlements, RuleClaim claim, List<TotalView> views)
    {
        var known = views
            .Where(view => view.HasSigners)
            .ToDictionary(view => view.Limit, view => (View: view, Available: view.AvailableAt(view.Now), view.Left));
        var taken = new Dictionary<RuleLimit, UInt256>();
        (TotalView, UInt256)? lacking = null;
        foreach (var settlement in settlements)
        {
            if (settlement.Decide(claim, HasRoom) is not RuleVerdict.Admitted admitted)
                return lacking;
            foreach (var use in admitted.Limits)
                taken[use.Limit] = taken.GetValueOrDefault(use.Limit).Plus(use.Amount);
        }

        return null;

        bool HasRoom(LimitUse use)
        {
            var sum = taken.GetValueOrDefault(use.Limit).Plus(use.Amount);
            if (!known.TryGetValue(use.Limit, out var total))
                return true;

            // What is left is the fullest holder's word, so it counts only for a batch's later payouts, which no holder has judged yet.
            if (use.Amount <= total.Available && (sum == use.Amount || sum <= total.Left))
                return true;
            lacking = (total.View, sum);
            return false;
        }
    }

    private RuleClaim ClaimOf(string? caller, ImmutableArray<PolicyAdmin> approvers, KeyPolicy policy) =>
        new()
        {
            Caller = caller,
            Approvers = approvers,
            ClearedBy = policy.Rules!.Screeners,
            Now = time.GetUtcNow(),
            Since = _ => DateTimeOffset.UnixEpoch,
        };

    private async Task<List<NodeId>> NodesAsync(WalletKey key, CancellationToken cancellationToken)
    {
        if (key.Version is { } shared)
            return [.. shared.Holders.Select(holder => holder.Node)];
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        return [.. key.Clusters.SelectMany(cluster => attached.Of(cluster))];
    }
}
