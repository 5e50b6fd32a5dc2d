namespace VaultGrid.Enclave;

/// <summary>Verifies a key's evidence under the own pins: its birth and its policies since.</summary>
/// <remarks>
/// Only for evidence that comes sealed together with the key's secret: from a member, or in an approved backup. Whoever sealed it has the
/// key, and gains nothing by lying about policies. So the sender's word is taken for the oldest change, where earlier ones were left out.
/// </remarks>
internal sealed class EvidenceCheck(RecordCheck records)
{
    /// <summary>Verifies changes of policies, on nobody's word.</summary>
    public PolicyChangeCheck Changes { get; } = new(records);

    /// <summary>Verifies all of it.</summary>
    /// <returns>The birth record and the chain of policies.</returns>
    public Outcome<(BirthRecord Birth, PolicyChain Policies)> Verify(KeyEvidence evidence, VaultState state)
    {
        if (!Birth(evidence, state).Is(out var birth, out var refusal))
            return refusal;
        if (!KeyPolicy.Parse(evidence.FirstPolicy.Span).Then(PolicyChain.Start).Is(out var policies, out refusal))
            return refusal;
        if (policies.CurrentHash != birth.Policy || policies.Current.KeyId != birth.KeyId)
            return Mismatch("the first policy isn't the one that the creation record names");

        var changes = evidence.Changes;
        if (
            changes is [var oldest, _, ..]
            && KeyPolicy.Parse(oldest.Document.Span).Is(out var vouched, out _)
            && policies.IsFarAhead(vouched)
        )
        {
            (policies, changes) = (policies.SkipTo(vouched, oldest.Time), [.. changes.Skip(1)]);
        }

        return Changes.Follow(policies, changes, birth, state).Then<(BirthRecord, PolicyChain)>(all => (birth, all));
    }

    private Outcome<BirthRecord> Birth(KeyEvidence evidence, VaultState state)
    {
        if (!RecordCheck.Read(evidence.Birth, state).Is(out var document, out var refusal))
            return refusal.Code == RefusalCode.RequestCluster ? new Refusal(RefusalCode.KeyForeign, refusal.Detail) : refusal;
        if (!BirthRecord.Parse(evidence.Birth.Document.Span).Is(out var birth, out refusal))
            return refusal;
        var asked = document.Request switch
        {
            CreateKeyRequest create => (create.KeyId, create.Kind, create.FirstPolicy),
            DealKeyRequest deal => (deal.KeyId, deal.Kind, deal.FirstPolicy),
            _ => default,
        };
        if (asked == default)
            return Mismatch("the request that created the key is for another action");
        if (asked != (birth.KeyId, birth.Kind, birth.Policy) || document.Hash != birth.Request)
            return Mismatch("the creation record isn't what its request asked for");
        if (!records.Verify(evidence.Birth, document, state.Admins!, state).Is(out var witness, out refusal))
            return refusal;

        // Whom the dealer wrapped for stands in the manifest, which is checked with the secret that comes beside the evidence.
        return document.Request is not CreateKeyRequest made || witness.Identity.Node?.Index == made.Node
            ? birth
            : Mismatch("another node made the key than its request names");
    }

    private static Refusal Mismatch(string why) => new(RefusalCode.JoinMismatch, $"the key's evidence does not fit: {why}");
}
