namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Changes of the policy. A holder takes the first change of its policy that reaches it, so two such changes can divide the holders for
/// good. They are therefore carried out in turn, and no holder is shown one that is known to have lost.
/// </content>
internal sealed partial class SharedKeyGrain
{
    // A lying holder may claim a newer policy and never show it, so it delays a change only this long.
    private static readonly TimeSpan EarlierChangeTimeout = TimeSpan.FromMinutes(2);

    private readonly GrainLock _policyChanges = new();
    private DateTimeOffset? _awaitsEarlierChangeSince;

    // The evidence may be one holder's word, which must not stop a change of the policy in force.
    private static bool IsOvertaken(ChangePolicyRequest change, KnownKey key) =>
        change.Replaces != key.PolicyHash
        && change.NextPolicy != key.PolicyHash
        && key.Evidence.Changes.Any(record =>
            RequestDocument.Parse(record.Request.Span).Is(out var done, out _)
            && done.Request is ChangePolicyRequest rival
            && rival.Replaces == change.Replaces
            && rival.NextPolicy != change.NextPolicy
        );

    private async Task<Answer<SharesPerformed>> ChangePolicyAsync(
        PerformOnShares command,
        RequestDocument document,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var change = (ChangePolicyRequest)document.Request;
        try
        {
            // Across sites, AwaitTurnAsync does this.
            if (!IsAcrossSites(Known().Value))
            {
                var isFinished = await FinishEarlierChangeAsync(change, cancellationToken);
                var now = desk.Time.GetUtcNow();
                _awaitsEarlierChangeSince = isFinished ? null : _awaitsEarlierChangeSince ?? now;
                if (now < _awaitsEarlierChangeSince + EarlierChangeTimeout)
                    return new Refusal(
                        RefusalCode.GridUnavailable,
                        "an earlier change of the policy has reached only some holders; try again"
                    );
                _awaitsEarlierChangeSince = null;
            }

            var key = Known().Value;
            if (!IsAcrossSites(key) && IsOvertaken(change, key))
            {
                var why = $"the request is under a policy of '{key.Birth.KeyId}' that policy {key.Policy.Number} has replaced";
                return new Refusal(RefusalCode.PolicySuperseded, $"{why}; make a new one");
            }

            return await PerformAtHoldersAsync(command, document, key, cancellationToken);
        }
        finally
        {
            if (Known().Value.PolicyHash == change.Replaces)
            {
                _isPolicyInDoubt = true;
                _rest = 1;
            }
        }
    }

    // A change may have reached only some holders, or this silo's database may have forgotten it.
    // False where lost calls have left a holder alone with a rival of this change.
    private async Task<bool> FinishEarlierChangeAsync(ChangePolicyRequest change, CancellationToken cancellationToken)
    {
        var before = await CatchUpAsync(Known().Value, cancellationToken);
        if (before.Holdings.Told.All(said => said.PolicyNumber <= before.Key.Policy.Number))
            return true;
        var wereAnswered = await OfferPoliciesAsync(before, cancellationToken);
        var after = await CatchUpAsync(Known().Value, cancellationToken);
        return wereAnswered
            || before.Holdings.Told.All(said => said.PolicyNumber <= after.Key.Policy.Number || said.Policy == change.NextPolicy);
    }
}
