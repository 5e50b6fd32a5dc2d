namespace VaultGrid.Grains.Wallets;

/// <summary>Speeds up and cancels payments. A signed transaction is replaced by fee, and an unsigned one is dropped.</summary>
internal sealed class PaymentReplacer(
    IChainAccount onChain,
    AccountState state,
    FeeReplacementBuilder writer,
    PaymentDropper dropper,
    PaymentPipeline pipeline
)
{
    public async Task<Outcome<Payment>> ReplaceAsync(ReplacePayment command, CancellationToken cancellationToken)
    {
        if (await state.FindAsync(command.Id) is not { } payment)
            return WalletRefusals.NoPayment(state.Account.Name, command.Id);
        if (!command.Cancels && payment.IsStopped() && !payment.HasEnded())
            return new Refusal(
                RefusalCode.WalletConflict,
                $"the payment was stopped by {payment.StoppedBy}, so only its cancellation is sent"
            );
        if (payment.Batch?.Carrier is not null)
            return await ReplaceBatchTransactionAsync(payment, command, cancellationToken);
        return await ReplaceAsync(payment, command, cancellationToken);
    }

    /// <summary>Speeds up or cancels a payment's whole transaction, with any batch payouts that share it.</summary>
    public async Task<Outcome<Payment>> ReplaceAsync(Payment payment, ReplacePayment command, CancellationToken cancellationToken)
    {
        if (command.GivesUp)
            return await AbandonPaymentAsync(payment, command.Caller, cancellationToken);
        if (command.Cancels)
        {
            var lastCheck = await dropper.CheckBeforeDropAsync(payment, cancellationToken);
            if (!lastCheck.Is(out var current, out var refusal))
                return refusal;
            payment = current;
        }

        if (command.FreesId)
            return await CancelAndReleaseIdAsync(payment, command.Caller, cancellationToken);
        if (IsRepeatedCommand(payment, command))
            return payment;
        if (command.Cancels && payment.State == PaymentState.AwaitsSignature)
            payment = await dropper.DropPendingAsync(payment, $"cancelled by {command.Caller}", cancellationToken);
        if (command.Cancels && payment.State == PaymentState.Dropped)
            return payment;
        return await ReplaceByFeeAsync(payment, command, mayAskApprovers: true, needsNewApprovals: false, cancellationToken);
    }

    /// <summary>Speeds a payment up within its fee ceiling. A speed-up that would need new approvals is left to people.</summary>
    public Task BumpFeeAsync(Payment payment, CancellationToken cancellationToken)
    {
        var command = new ReplacePayment(payment.Id, Cancels: false, payment.Caller, null, null, GivesUp: false, FreesId: false);
        return ReplaceByFeeAsync(payment, command, mayAskApprovers: false, needsNewApprovals: false, cancellationToken);
    }

    private static bool IsRepeatedCommand(Payment payment, ReplacePayment command)
    {
        if (!command.Cancels && payment.Versions[..^1].Any(IsReplacedBySignedTransaction))
            return true;
        if (payment.Phase() is PaymentPhase.AwaitsReplacement && payment.Pending() is { RequestId: null } offer)
            return AsksForOffer(offer);

        // A client's freeze holds up what its call covers, and mustn't keep the quorum out.
        if (command.ByQuorum && payment.Pending() is { } pending && payment.IsUnderOwnCall(pending))
            return false;
        return command.Cancels
            ? payment.Versions[^1].Cancels && payment.State is not (PaymentState.Final or PaymentState.Reverted)
            : payment.Pending() is not null && payment.Versions.Length > 1;

        bool IsReplacedBySignedTransaction(PaymentVersion version) => version.Hash == command.Replaces && version != payment.LastSigned();

        // A replacement that waits for its caller's signature may have been refused since. So it stands in only for the same command.
        bool AsksForOffer(PaymentVersion offer) => !command.ByQuorum && offer.Cancels == (command.Cancels || payment.LastSigned()!.Cancels);
    }

    // A Bitcoin batch is one transaction, which can't be sped up or cancelled for a single payout.
    private async Task<Outcome<Payment>> ReplaceBatchTransactionAsync(
        Payment payout,
        ReplacePayment command,
        CancellationToken cancellationToken
    )
    {
        if (command.Cancels)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"the payouts of batch '{payout.Batch!.Id}' are one transaction: cancel the batch, and order the others anew"
            );
        if (state.UnderWay.FirstOrDefault(payment => payment.Batch == payout.Batch) is not { } carrier)
            return new Refusal(RefusalCode.WalletConflict, WhyNotReplaceable(payout) ?? "its batch has just ended");
        var replaced = await ReplaceAsync(carrier, command with { Id = carrier.Id }, cancellationToken);
        if (replaced.Refusal is { } refusal)
            return refusal;
        return await state.GetAsync(payout.Id);
    }

    private async Task<Outcome<Payment>> ReplaceByFeeAsync(
        Payment payment,
        ReplacePayment command,
        bool mayAskApprovers,
        bool needsNewApprovals,
        CancellationToken cancellationToken
    )
    {
        if (WhyNotReplaceable(payment) is { } why)
            return new Refusal(RefusalCode.WalletConflict, why);
        var written = await writer.BuildAsync(payment, command, needsNewApprovals, cancellationToken);
        if (!written.Is(out var next, out var refusal))
            return refusal;

        if (!mayAskApprovers && next is { RequestId: not null, ApprovedIn: null })
            return payment;

        // An earlier replacement that is still unsigned makes way only now, so that a refused command changes nothing.
        var replaced = payment.LastSigned()!.Hash;
        payment = await dropper.DropPendingAsync(payment, $"{command.Caller} ordered another replacement", cancellationToken);
        if (payment.LastSigned()!.Hash != replaced)
            return await ReplaceByFeeAsync(payment, command, mayAskApprovers, needsNewApprovals, cancellationToken);

        payment = await AddReplacementAsync(payment, next);
        if (!payment.Awaits(next))
            return new Refusal(RefusalCode.WalletConflict, WhyNotReplaceable(payment) ?? "somebody else has just replaced it");
        payment = await pipeline.SignAndSendAsync(payment, skipsBackoff: true, cancellationToken);
        if (payment.Versions[^1].Hash != replaced)
            return payment;
        if (next.ApprovedIn is null)
            return new Refusal(RefusalCode.WalletConflict, payment.Detail ?? "it is in a block already");

        // The payment's original approvals or own call may no longer count, such as after a revocation.
        return await ReplaceByFeeAsync(payment, command, mayAskApprovers, needsNewApprovals: true, cancellationToken);
    }

    // The replacement is not stored if the payment was mined or replaced while the replacement was being built.
    private Task<Payment> AddReplacementAsync(Payment payment, PaymentVersion next)
    {
        var replaced = payment.LastSigned()!.Hash!;
        return state.ChangeAsync(payment.Id, current => WhyNotReplaceable(current) is null ? current.Outbid(replaced, next) : current);
    }

    private string? WhyNotReplaceable(Payment payment) =>
        payment.State switch
        {
            PaymentState.AwaitsNode or PaymentState.Sent => payment.CanBeSent() ? onChain.WhyKept(payment) : "the wallet has only its hash",
            PaymentState.AwaitsSignature => "the payment is not signed yet; for another fee, cancel it and order it anew",
            PaymentState.Unknown => payment.Detail,
            PaymentState.Dropped => "the payment was dropped",
            _ => $"the payment is in block {payment.Receipt!.BlockNumber} already",
        };

    private async Task<Outcome<Payment>> CancelAndReleaseIdAsync(Payment payment, string caller, CancellationToken cancellationToken)
    {
        if (payment.State == PaymentState.AwaitsSignature)
            payment = await dropper.DropPendingAsync(
                payment,
                $"cancelled by {caller}; its id is free again",
                freesId: true,
                cancellationToken
            );
        if (payment.FreesId)
            return payment;
        var why = payment is { Versions: [{ MayBeSigned: true, Hash: null }] }
            ? "an enclave may have signed it, so its id stays taken; cancel it, check the chain, then take a new id"
            : "only a payment that waits for its first signature gives its id back";
        return new Refusal(RefusalCode.WalletConflict, why);
    }

    private async Task<Outcome<Payment>> AbandonPaymentAsync(Payment payment, string caller, CancellationToken cancellationToken)
    {
        var why = $"given up by {caller} while it was unknown whether it had been paid";
        if (payment.State == PaymentState.Unknown)
            await dropper.DropPendingAsync(payment, why, cancellationToken);
        payment = await state.ChangeAsync(payment.Id, current => current.GivenUp(why));
        return payment.State == PaymentState.Dropped
            ? payment
            : new Refusal(RefusalCode.WalletConflict, "only a payment whose state is 'unknown' is given up; others are cancelled");
    }
}
