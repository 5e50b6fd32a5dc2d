using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Totals;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Tries transactions against what is left of the key's totals, without having any signed or counted.</summary>
internal sealed class TotalsPreview(WalletTotals totals, TimeProvider time)
{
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
        var claim = terms.ClearedClaim(caller: null, key.Policy.Admins, time.GetUtcNow());
        if (callerSigns || !IsAdmitted(settlements, claim, hasRoom: true))
            claim = terms.ClearedClaim(PaymentTerms.ClientNameOf(caller), approvers: [], time.GetUtcNow());
        if (!IsAdmitted(settlements, claim, hasRoom: true) || IsAdmitted(settlements, claim, hasRoom: false))
            return null;

        var views = await totals.ReadAsync(key, cancellationToken);
        return FirstShort(settlements, claim, views) is { } need
            ? TotalText.Explain(WalletRefusals.NotPermitted(key.Policy.KeyId), [need])
            : null;
    }

    /// <summary>The holders that admit no approved payment under a total, since they have lost their past.</summary>
    public async Task<List<NodeId>> FindBlindAsync(WalletKey key, CancellationToken cancellationToken) =>
        key.Policy.Rules?.Rules.Any(rule => rule.Callers.IsEmpty && rule.Totals.Length + rule.FeeTotals.Length > 0) is true
            ? [.. (await totals.ReadAsync(key, cancellationToken)).SelectMany(view => view.Blind, (_, blind) => blind.Node)]
            : [];

    private static List<RuleSettlement> SettlementsOf(PaymentTerms terms, IEnumerable<SigningReading> readings) =>
        [.. readings.Select(terms.Judge).OfType<Judgement.Permitted>().Select(permitted => permitted.Settlement)];

    private static bool IsAdmitted(List<RuleSettlement> settlements, RuleClaim claim, bool hasRoom) =>
        settlements.TrueForAll(one => one.Decide(claim, _ => hasRoom) is RuleVerdict.Admitted);

    private static (TotalView View, UInt256 Amount)? FirstShort(List<RuleSettlement> settlements, RuleClaim claim, List<TotalView> views)
    {
        var known = views.ToDictionary(view => view.Limit, view => (View: view, Available: view.AvailableAt(view.Now), view.Left));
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
}
