using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Stores on a payment the result of its signing request: a signature, a reason to wait, or a final refusal.</summary>
internal sealed class SigningResults(WalletSigningRequests requests, IChainAccount onChain, AccountState state, PaymentChecks checks)
{
    /// <summary>Stores why an unsigned transaction is waiting.</summary>
    public Task<Payment> RecordWaitReasonAsync(Payment payment, PaymentVersion version, Refusal why) =>
        state.ChangeAsync(payment.Id, current =>
            current.Awaits(version) ? current.WaitingFor(LimitAdvice.ForExpiry(why, version.Expires)) : current
        );

    /// <summary>Stores why signing failed, and whether a signature may exist nevertheless.</summary>
    public async Task<Payment> RecordFailedAttemptAsync(Payment payment, PaymentVersion version, Refused refused)
    {
        checks.AfterAttempt(payment);
        if (MayBeSignedDespiteError(refused, version))
            await MarkPossiblySignedAsync(payment, version);

        // No other node can sign in a keeper's place, so a retry doesn't help.
        var refusal = refused.ToRefusal();
        var isKeeperDown = refusal.WaitReason().Kind == ReasonKind.Outage && await requests.IsRequiredSignerDownAsync(version);
        if (isKeeperDown || MayBeSignedWithOtherNonce(refused, version))
            refusal = refusal with { Reason = ReasonKind.KeeperUnavailable };
        return await RecordWaitReasonAsync(payment, version, refusal);
    }

    /// <summary>
    /// Marks a payment as possibly signed if any caller's last attempt to sign it may have succeeded without an answer arriving.
    /// </summary>
    public async Task<Payment> FlagPossiblyLostSignatureAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        if (version.RequestId is { } id)
        {
            var record = await requests.FindStoredAsync(id, cancellationToken);
            if (record.Report?.Refusal is { } refused && MayBeSignedDespiteError(refused, version))
                return await MarkPossiblySignedAsync(payment, version);
        }

        return await state.GetAsync(payment.Id);
    }

    /// <summary>
    /// Handles a finished signing request: stores its signature, or else drops the unsigned transaction once that is safe.
    /// </summary>
    public async Task<Payment> RecordClosedRequestAsync(Payment payment, PaymentVersion version, RequestReport report)
    {
        if (report.State == RequestState.Done)
            return await VerifyAndRecordSignatureAsync(payment, version, report);
        if (await checks.BeforeDropAsync(payment) is { } refusal)
            return await RecordWaitReasonAsync(payment, version, refusal);
        return await RecordClosedWithoutSignatureAsync(payment, version, report);
    }

    /// <summary>
    /// Stores a verified signature, and what is needed of the client's own call if that covers replacements or fillers for nonce gaps.
    /// </summary>
    public Task<Payment> RecordSignatureAsync(Payment payment, PaymentVersion signed, ReadOnlyMemory<byte> call = default)
    {
        checks.AfterAttempt(payment);
        signed = signed with { CoveringCall = CoveringCalls.IdOf(call, signed) };
        return state.ChangeAsync(payment.Id, current =>
        {
            var next = current.WithSignature(signed, version => ((INonceAccount)onChain).NonceOf(version));
            return current.Awaits(signed) && GapPermit.IsCallFor(current, call) ? GapPermit.Keep(next, call) : next;
        });
    }

    /// <summary>Closes the request that approvers saw, once its payment was signed or dropped with another nonce.</summary>
    public async Task CloseOriginalRequestAsync(Payment payment, CancellationToken cancellationToken)
    {
        // The payment was signed or dropped under another nonce, so executing its original signing request only closes that request.
        if (payment.RenumberedFrom() is { } original && !payment.NeedsRequest())
            await requests.ExecuteAsync(original, cancellationToken);
    }

    private static bool MayBeSignedWithOtherNonce(Refused? refused, PaymentVersion version) =>
        refused?.ToRefusal().Code == RefusalCode.RequestConflict && version.ReadRequest().Keepers is not null;

    // A signer returns either the whole signed transaction, or separate signatures that must be assembled.
    private static ReadOnlyMemory<byte> SignedTransactionOf(PaymentVersion version, RequestReport report)
    {
        if (report.Signature is { Transaction.IsEmpty: false } whole)
            return whole.Transaction;
        var request = version.ReadRequest();
        KeySignature[] signatures = [.. report.Signatures.Select(part => new KeySignature(part.PublicKey, part.Signature))];
        var assembled = request.Algorithm.Family()!.Assemble(request.Subject, request.Path, version.Transaction.Span, signatures);
        return assembled.Is(out var signed, out _) ? signed : default;
    }

    // A transient failure may hide a lost signature. And no refusal proves that the key's holders at another site didn't sign.
    private bool MayBeSignedDespiteError(Refused refused, PaymentVersion version) =>
        refused.ToRefusal().Code.IsRetriable() || requests.IsKeySharedWithOtherSite(version) || MayBeSignedWithOtherNonce(refused, version);

    private Task<Payment> MarkPossiblySignedAsync(Payment payment, PaymentVersion version) =>
        state.ChangeAsync(payment.Id, current => current.Awaits(version) ? current.PerhapsSigned() : current);

    private Task<Payment> VerifyAndRecordSignatureAsync(Payment payment, PaymentVersion version, RequestReport report)
    {
        if (onChain.Verify(version, SignedTransactionOf(version, report).Span) is { } signed)
            return RecordSignatureAsync(payment, report.Approvers.IsEmpty ? signed : signed with { Approvers = report.Approvers });
        return state.ChangeAsync(payment.Id, current =>
            current.Without(version, $"request {report.RequestId} did not sign this transaction")
        );
    }

    private Task<Payment> RecordClosedWithoutSignatureAsync(Payment payment, PaymentVersion version, RequestReport report)
    {
        if (report.State == RequestState.Refused && report.Refusal!.ToRefusal().Code == RefusalCode.PolicySuperseded)
            return state.ChangeAsync(payment.Id, current =>
                (current.Awaits(version) && requests.IsKeySharedWithOtherSite(version) ? current.PerhapsSigned() : current).Superseded(
                    version
                )
            );

        if (report.IsRejected())
        {
            // One wrong payout gets a whole batch rejected, so the ids are freed for a new batch, unless another site may have signed.
            var freesId = payment.Batch is not null && (payment.NeedsBatch() || !requests.IsKeySharedWithOtherSite(version));
            return state.ChangeAsync(payment.Id, current => current.Rejected(version, report.Refusal!.Detail, freesId));
        }

        var why = RequestDecisions.WhyClosed(report)!.Detail;
        var mayBeSigned = MayBeSignedWithOtherNonce(report.Refusal, version);
        return state.ChangeAsync(payment.Id, current =>
            (mayBeSigned && current.Awaits(version) ? current.PerhapsSigned() : current).Without(version, why)
        );
    }
}
