namespace VaultGrid.Grains.Wallets;

/// <summary>Builds the transactions that speed up or cancel signed payments. Stores nothing.</summary>
internal sealed class FeeReplacementBuilder(
    ChainLink chain,
    IChainAccount onChain,
    AccountPolicyReader accountTerms,
    CoveringCalls calls,
    TimeProvider time
)
{
    /// <summary>
    /// Builds the replacement of a payment's newest signed transaction. It needs new approvals or a new own call if the payment's
    /// don't cover it, or if <paramref name="needsNewApprovals"/> is set.
    /// </summary>
    public async Task<Outcome<PaymentVersion>> BuildAsync(
        Payment payment,
        ReplacePayment command,
        bool needsNewApprovals,
        CancellationToken cancellationToken
    )
    {
        var (last, now) = (payment.LastSigned()!, time.GetUtcNow());
        var cancels = command.Cancels || last.Cancels || payment.StoppedBy is not null;
        if (payment.Versions.Count(version => version.Hash is not null && version.Cancels == cancels) >= WalletLimits.Versions)
            return new Refusal(RefusalCode.WalletLimit, $"a payment is sped up at most {WalletLimits.Versions - 1} times");
        if (!FeeCeilings.Parse(chain, command.FeeCeiling, last.FeeCeiling).Is(out var ceiling, out var refusal))
            return refusal;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out refusal))
            return refusal;
        if (!(await onChain.ReplaceAsync(last, cancels, ceiling, cancellationToken)).Is(out var draft, out refusal))
            return refusal;

        var next = new PaymentVersion
        {
            Transaction = draft.Transaction,
            Cancels = cancels,
            MaxFee = draft.MaxFee,
            FeeCeiling = ceiling,
            Expires = terms.Expiry(null, now),
        };
        var approved = LastApprovedTransaction(payment);
        var permit = GapPermit.Of(payment);
        if (
            !needsNewApprovals
            && (approved is null ? permit?.Cover(next, terms, now) : terms.UnderApprovalsOf(approved, next, now)) is { } covered
        )
            return covered;
        if (!needsNewApprovals && !command.ByQuorum && await calls.CoverAsync(payment, next, cancellationToken) is { } called)
            return called;

        var subject = onChain.SubjectOf(draft.Transaction);
        if (!terms.Explain(subject, draft.Transaction, cancels ? null : payment.PayeePath).Is(out var reading, out refusal))
            return refusal;
        if (terms.CheckPolicy(reading, now) is { } unpermitted)
            return cancels
                ? unpermitted with
                {
                    Detail = $"{unpermitted.Detail}; this cancellation needs 'permit transfer to self'",
                }
                : unpermitted;
        if (approved is null && permit is null && !command.ByQuorum)
            return next;
        if (terms.Key is null)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"the key of '{payment.Account}' is not in the grid, so no quorum can sign for it"
            );
        return terms.WithRequest(next, subject, $"{(cancels ? "cancels" : "speeds up")} payment {payment.Id} of {payment.Account}", now);
    }

    // Finds the payment's newest transaction with approvals of its own.
    private static PaymentVersion? LastApprovedTransaction(Payment payment)
    {
        if (payment.Versions.LastOrDefault(version => version is { RequestId: not null, ApprovedIn: null, Hash: not null }) is { } approved)
            return approved;
        if (payment is not { Order: not null, Versions: [{ ApprovedIn: not null } first, ..] })
            return null;

        // The first one is a replacement itself if its nonce changed after approval, or if the ledger had no earlier one.
        var original = ReplacementDocument.Parse(first.Request.Span).Value;
        if (CallDocument.Is(original.Request.Span))
            return null;
        return first with { Request = original.Request, Transaction = original.Approved.IsEmpty ? first.Transaction : original.Approved };
    }
}
