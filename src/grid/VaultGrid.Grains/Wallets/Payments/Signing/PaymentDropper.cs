using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Json;
using static VaultGrid.Grains.Wallets.PaymentPhase;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Discards a payment's unsigned transaction, and the payment too if it has no other. The signing request is always closed first: if it
/// turns out to have been signed, the signature is stored instead.
/// </summary>
internal sealed class PaymentDropper(
    WalletSigningRequests requests,
    IChainAccount onChain,
    AccountState state,
    PaymentChecks checks,
    SigningResults results,
    RequestLocks locks
)
{
    /// <summary>True if another site has seen the payment's request and approvals, and so could sign and broadcast it.</summary>
    public bool MayBeSentByOtherSite(Payment payment) =>
        payment.NeedsRequest() && payment.Versions[0].MayBeSigned && requests.IsKeySharedWithOtherSite(payment.Versions[0]);

    /// <summary>
    /// Checks the chain before dropping a payment. If its caller or another site may have broadcast it, its state becomes 'unknown'.
    /// </summary>
    public async Task<Outcome<Payment>> CheckBeforeDropAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.NeedsRequest() && requests.IsKeySharedWithOtherSite(payment.Versions[0]))
            payment = await results.FlagPossiblyLostSignatureAsync(payment, payment.Versions[0], cancellationToken);
        if (payment.Phase() is CallerAwaitsScreening or AwaitsCaller or SpentBeforeCaller || MayBeSentByOtherSite(payment))
        {
            var synced = await SyncWithChainAsync(payment, cancellationToken);
            if (!synced.Is(out var current, out var chainFailure))
                return chainFailure;
            payment = current;
        }

        if (await checks.BeforeDropAsync(payment) is { } refusal)
            return refusal;
        return payment;
    }

    /// <summary>Drops a payment's unsigned transaction. The payment's id stays taken.</summary>
    public Task<Payment> DropPendingAsync(Payment payment, string why, CancellationToken cancellationToken) =>
        DropPendingAsync(payment, why, freesId: false, cancellationToken);

    /// <summary>
    /// Drops a payment's unsigned transaction. Never makes the id reusable if a signature may exist: the payment then stays.
    /// </summary>
    public async Task<Payment> DropPendingAsync(Payment payment, string why, bool freesId, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { } version)
            return payment;
        if (!freesId)
            return await CloseAndDropAsync();
        if (version.RequestId is not { } id)
            return await DropUnlessPossiblySignedAsync();

        // Without the lock, a concurrent poll could find the request closed, and drop the payment without freeing its id.
        using var held = await locks.TakeAsync(id, cancellationToken);
        return await DropUnlessPossiblySignedAsync();

        async Task<Payment> DropUnlessPossiblySignedAsync()
        {
            var marked = await results.FlagPossiblyLostSignatureAsync(payment, version, cancellationToken);
            if (marked is { Versions: [{ MayBeSigned: true }] })
                return marked;
            return await CloseAndDropAsync();
        }

        async Task<Payment> CloseAndDropAsync()
        {
            if (version.RequestId is not null)
            {
                var withdrawn = await requests.WithdrawAsync(payment, version, why, cancellationToken);
                if (withdrawn.Value is { } closed && WasSignedOrRejected(closed))
                    return await results.RecordClosedRequestAsync(payment, version, closed);
            }

            checks.AfterAttempt(payment);
            var dropped = await state.ChangeAsync(payment.Id, current => current.Without(version, why, freesId));
            await results.CloseOriginalRequestAsync(dropped, cancellationToken);
            return dropped;
        }
    }

    public async Task<Payment> ExpireAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        var lastCheck = await CheckBeforeDropAsync(payment, cancellationToken);
        if (!lastCheck.Is(out var current, out var refusal))
            return await RecordIfPossiblyPaidAsync(payment, version, refusal);
        if (current.State == PaymentState.Unknown)
            return current;
        var why = $"nobody had signed it when it expired at {UtcTime.Format(version.Expires)}{ObstacleAtExpiry(current)}";
        return await DropPendingAsync(payment, why, cancellationToken);
    }

    /// <summary>Drops a transaction whose signing request a newer policy has invalidated.</summary>
    public async Task DropAfterPolicyChangeAsync(Payment payment, string why, CancellationToken cancellationToken)
    {
        var version = payment.Pending()!;
        if (await checks.BeforeDropAsync(payment) is { } refusal)
        {
            await RecordIfPossiblyPaidAsync(payment, version, refusal);
            return;
        }

        using var held = await locks.TakeAsync(version.RequestId!.Value, cancellationToken);
        await results.FlagPossiblyLostSignatureAsync(payment, version, cancellationToken);
        var withdrawn = await requests.WithdrawAsync(payment, version, why, cancellationToken);
        if (withdrawn.Refusal?.ToRefusal().Code.IsRetriable() is true)
            return;
        if (withdrawn.Value is { } closed && WasSignedOrRejected(closed))
            await results.RecordClosedRequestAsync(payment, version, closed);
        else
            await state.ChangeAsync(payment.Id, current => current.Superseded(version, why));
    }

    /// <summary>Drops a payment whose batch or original request was rejected. The caller holds the lock of the payment's request.</summary>
    public async Task DropRejectedAsync(Payment payment, RequestReport rejected, CancellationToken cancellationToken)
    {
        var version = payment.Versions[0];
        await results.FlagPossiblyLostSignatureAsync(payment, version, cancellationToken);
        var own = (await requests.FindStoredAsync(version.RequestId!.Value, cancellationToken)).Report;
        if (own is { State: RequestState.Open })
        {
            var why = payment.Batch is null ? "its request was rejected" : "its batch was rejected";
            var withdrawn = await requests.WithdrawAsync(payment, version, why, cancellationToken);
            own = withdrawn.Value;
        }

        await results.RecordClosedRequestAsync(payment, version, own is { State: RequestState.Done } ? own : rejected);
    }

    /// <summary>Closes a payment's signing request without dropping the payment. A signature that already exists is stored.</summary>
    public async Task CloseSigningRequestAsync(Payment payment, string why, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { RequestId: not null } version || payment.IsCarried())
            return;
        var withdrawn = await requests.WithdrawAsync(payment, version, why, cancellationToken);
        if (withdrawn.Value is { State: RequestState.Done } done)
            await results.RecordClosedRequestAsync(payment, version, done);
    }

    // No figures: an ended payment has no reason by which a total could be hidden from callers who may not see it.
    private static string ObstacleAtExpiry(Payment payment) =>
        payment.Reason switch
        {
            { Kind: ReasonKind.Frozen } => ", because its key was frozen",
            { Kind: ReasonKind.FeeAboveCeiling } => ", because fees were too high",
            { Kind: ReasonKind.InsufficientFunds } => ", because the account lacked funds",
            { Total: not null } => ", because the rules didn't permit it in time",
            _ => "",
        };

    // A rejected signing request hides whether an earlier attempt produced a signature, so cancelling must not make its payment's id
    // reusable.
    private static bool WasSignedOrRejected(RequestReport report) => report.State == RequestState.Done || report.IsRejected();

    // Of the reasons not to drop a payment, only "an external transaction may have paid it" is stored, since that needs an operator.
    private Task<Payment> RecordIfPossiblyPaidAsync(Payment payment, PaymentVersion version, Refusal refusal) =>
        refusal.Reason?.Kind == ReasonKind.PossiblyPaid
            ? results.RecordWaitReasonAsync(payment, version, refusal)
            : Task.FromResult(payment);

    private async Task<Outcome<Payment>> SyncWithChainAsync(Payment payment, CancellationToken cancellationToken)
    {
        var lookup = await onChain.LookAsync(cancellationToken);
        if (!lookup.Is(out var find, out var refusal))
            return refusal;
        if (await find(payment) is not ({ } sighting and not Sighting.Unanswered))
            return new Refusal(RefusalCode.ChainUnavailable, "the blockchain nodes don't say whether its signer has sent it");
        return await state.ChangeAsync(payment.Id, current => current.Awaits(payment.Versions[0]) ? current.After(sighting) : current);
    }
}
