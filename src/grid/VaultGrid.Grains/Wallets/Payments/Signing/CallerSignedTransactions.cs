namespace VaultGrid.Grains.Wallets;

/// <summary>Accepts the signed transactions that callers submit for their payments.</summary>
internal sealed class CallerSignedTransactions(
    IChainAccount onChain,
    AccountState state,
    PaymentChecks checks,
    SigningResults results,
    PaymentPipeline pipeline
)
{
    /// <summary>Verifies, stores and broadcasts a signed transaction, or discards a declined replacement. Idempotent.</summary>
    public async Task<Outcome<Payment>> SubmitAsync(SubmitSignature command, CancellationToken cancellationToken)
    {
        if (await state.FindAsync(command.Id) is not { } payment)
            return WalletRefusals.NoPayment(state.Account.Name, command.Id);
        if (command.IsDeclined)
            return await state.ChangeAsync(payment.Id, current => WithoutDeclinedReplacement(current, command.Transaction));
        var accepted = await VerifyAndStoreAsync(payment, command.Transaction, command.Call);
        if (!accepted.Is(out var signed, out var refusal))
            return refusal;
        return await pipeline.SignAndSendForCallerAsync(signed, cancellationToken);
    }

    private static Payment WithoutDeclinedReplacement(Payment payment, ReadOnlyMemory<byte> declined) =>
        payment is { Versions: [_, .., { Hash: null, RequestId: null } offer] } && PublicBytes.Equal(offer.Transaction.Span, declined.Span)
            ? payment.Without(offer, "its caller has not signed the replacement")
            : payment;

    private async Task<Outcome<Payment>> VerifyAndStoreAsync(Payment payment, ReadOnlyMemory<byte> bytes, ReadOnlyMemory<byte> call)
    {
        if (payment.Batch?.Carrier is not null)
            return new Refusal(RefusalCode.WalletSignature, "a batch's transaction is signed under its approvals, and not brought");
        if (payment.AwaitsNonceAfterScreening())
            return new Refusal(RefusalCode.WalletSignature, "the payment has no nonce until it is cleared, and its order is repeated");

        // A payment whose nonce is assigned only after approval has reserved none yet, so another payment may have the very same
        // transaction.
        if (payment.Phase() is PaymentPhase.GivesWay)
            return new Refusal(RefusalCode.WalletSignature, "the payment has no nonce until it is approved; the wallet then has it signed");

        if (payment.Pending() is { } version && onChain.Verify(version, bytes.Span) is { } signed)
        {
            if (await state.Siblings.RefuseDuplicateTransactionAsync(payment, signed.Hash!) is { } taken)
                return taken;
            if (await checks.BeforeSubmissionAsync(payment, signed.Hash!) is { } refusal)
                return refusal;
            payment = await results.RecordSignatureAsync(payment, signed, call);
            if (payment.LastSigned()?.Hash == signed.Hash)
                return payment;
        }

        if (payment.State == PaymentState.Dropped)
            return new Refusal(RefusalCode.WalletConflict, $"the payment was dropped ({payment.Detail}); destroy its signed transaction");
        if (payment.HasEnded() || payment.Versions.Any(known => !known.Raw.IsEmpty && onChain.Verify(known, bytes.Span) is not null))
            return payment;
        var why = $"this is not the transaction that the payment waits for, signed by {state.Account.Address}";
        return new Refusal(RefusalCode.WalletSignature, onChain.SigningHint is { } hint ? $"{why}; {hint}" : why);
    }
}
