using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Changes of the policy. A holder takes the first change of its policy that reaches it, so two such changes can divide the holders for
/// good. They are therefore carried out in turn, and no holder is shown one that is known to have lost.
/// </content>
internal sealed partial class SharedKeyGrain
{
    private readonly GrainLock _policyChanges = new();
    private readonly PolicyClaims _policyClaims = new();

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

    // Where a holder has refused a change for good, one that was merely silent would have refused it too.
    private static bool MayBeStoredUnseen(IEnumerable<Refusal?> answers) =>
        answers.OfType<Refusal>().Select(refusal => refusal.Code).ToList() is [_, ..] codes
        && (codes.Contains(RefusalCode.WitnessPending) || codes.TrueForAll(code => code.IsRetriable()));

    // A node without a share may know the policy only from a database that went back. Its change would then be a rival of the policy in the
    // key's backup, and stop every restore.
    private Refusal? RequireShares(Survey survey)
    {
        var (key, census, holdings) = survey;
        if (census.SharesHeld > key.Version.Faulty || kept.State.IsDeleted)
            return null;

        // One holder's refusal must neither close the request nor end its retries.
        var why = $"{census.SharesHeld} of the {key.Nodes.Count} holders of '{key.Birth.KeyId}' show a share, too few to change its policy";
        var refusals = census.Refusals.Where(refusal => refusal.Code != RefusalCode.KeyUnknown);
        if (refusals.MinBy(refusal => refusal.Code == RefusalCode.EnclaveDetached) is { } cause)
            return RequestDecisions.IsOutage(cause) ? cause : new Refusal(RefusalCode.GridUnavailable, $"{why}: {cause.Detail}");

        // Only a refusal that isn't retriable lets approvers reject the change, so every holder must show that it hasn't taken it.
        var unchanged = holdings.Told.Where(said => said.PolicyNumber <= key.Policy.Number).Select(said => said.Node).ToHashSet();
        var isUntaken = census.Told.All(holder => holder.KnowsNothing || unchanged.Contains(holder.Node));
        return new Refusal(isUntaken ? RefusalCode.KeyUnknown : RefusalCode.GridUnavailable, $"{why}: restore the key first");
    }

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
            var survey = IsAcrossSites(Known().Value) ? null : await FinishEarlierChangeAsync(cancellationToken);

            var key = Known().Value;
            if (!IsAcrossSites(key) && IsOvertaken(change, key))
            {
                var why = $"the request is under a policy of '{key.Birth.KeyId}' that policy {key.Policy.Number} has replaced";
                return new Refusal(RefusalCode.PolicySuperseded, $"{why}; make a new one");
            }

            if (survey is not null && change.NextPolicy != key.PolicyHash && RequireShares(survey) is { } tooFew)
                return tooFew;
            if (_policyClaims.HaveRivalOf(change, desk.Time.GetUtcNow()))
                return new Refusal(RefusalCode.GridUnavailable, "an earlier change of the policy has reached only some holders; try again");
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
    private async Task<Survey> FinishEarlierChangeAsync(CancellationToken cancellationToken)
    {
        var survey = await SurveyPoliciesAsync(cancellationToken);
        if (survey.Holdings.Told.All(said => said.PolicyNumber <= survey.Key.Policy.Number))
            return survey;
        await OfferPoliciesAsync(survey, cancellationToken);
        return await SurveyPoliciesAsync(cancellationToken);
    }

    private async Task<Survey> SurveyPoliciesAsync(CancellationToken cancellationToken)
    {
        var survey = await CatchUpAsync(Known().Value, cancellationToken);
        _policyClaims.Record(survey.Holdings.Told, survey.Key.Policy.Number, desk.Time.GetUtcNow());
        return survey;
    }
}
