namespace VaultGrid.Enclave;

/// <summary>Verifies and stores a freeze that a silo or another holder brings (Enclave/SPEC.md, "Freezes").</summary>
internal static class FreezeIntake
{
    /// <summary>The step that stores it; none where it, or a later one of its subject, is here already.</summary>
    public static Outcome<Step<Done>> Take(KeyFreeze freeze, PolicyChain policies, VaultState state)
    {
        if (policies.HaveCarriedOut(freeze.Mark))
            return new Refusal(RefusalCode.PolicySuperseded, $"a policy has carried out this removal of {freeze.Mark.Subject}");
        var kept = state.Freezes.InForce(freeze.Key, policies.Current).All.FirstOrDefault(one => one.Mark.HasSubjectOf(freeze.Mark));

        // One that can't be verified any more gives way to one that can, so that new holders take it.
        if (kept is not null && (kept == freeze || (kept.Mark == freeze.Mark && Check(kept, policies) is null)))
            return new Step<Done>(state, default);

        // Or somebody who was removed could outdate one lift after the other.
        var isRaising = kept is not null && !kept.Mark.Covers(freeze.Mark);
        if ((isRaising ? FreezeCheck.Under(policies.Current, freeze).Refusal : Check(freeze, policies)) is { } refusal)
            return refusal;

        var next = FreezeSet.Of([freeze, .. state.Freezes.All]);
        return next == state.Freezes
            ? new Step<Done>(state, default)
            : new Step<Done>(state.With(new FreezeBook(next)), default, Note: NoteOf(freeze));
    }

    // Any policy since the last lift will do: a holder that was away must take a freeze whose signer has been removed since.
    private static Refusal? Check(KeyFreeze freeze, PolicyChain policies)
    {
        var refusal = FreezeCheck.Under(policies.Current, freeze).Refusal;
        var next = policies.Current.Lifts.Next(freeze.Mark.Client);
        var sinceLift = policies.All.Where(earlier => earlier.Lifts.Next(freeze.Mark.Client) == next);
        return refusal is null || sinceLift.Any(earlier => FreezeCheck.Under(earlier, freeze).Refusal is null) ? null : refusal;
    }

    private static AuditNote NoteOf(KeyFreeze freeze) =>
        new(AuditActions.Freeze)
        {
            Key = freeze.Key,
            Approvals =
            [
                .. freeze
                    .Approvals.Select(given => given.Approval.Certificate)
                    .DefaultIfEmpty(freeze.Certificate)
                    .Select(der => Hash256.Sha256(der.Span)),
            ],
            Subject = $"{freeze.Mark.Subject}: {freeze.Reason}",
        };
}
