namespace VaultGrid.Grains.Wallets;

/// <summary>Acknowledges a person's decision on a case only once the account's ledger has it. A repeated verdict tries again.</summary>
internal static class DecisionBarrier
{
    public static async Task<Outcome<ScreeningCase>> AwaitLedgerAsync(this IGrainFactory grains, ScreeningCase judged)
    {
        var unnoted = judged switch
        {
            { Deposit: { Freeze: not null } deposit } => await NoteAsync(grains, deposit),
            { Payment: { } payment } when judged.Screening.Refuser() is { IsReview: true } => await AwaitDropAsync(grains, judged, payment),
            _ => null,
        };
        if (unnoted is null)
            return judged;
        return new Refusal(
            RefusalCode.GridUnavailable,
            $"the {(judged.Deposit is null ? "payment" : "deposit")} is {judged.Screening.State.Name()}, "
                + $"but a restored database would forget that ({unnoted.Detail}): send the same verdict again, or back the database up"
        )
        {
            Reason = unnoted.Reason ?? ReasonKind.Outage,
        };
    }

    private static async Task<Refusal?> NoteAsync(IGrainFactory grains, Movement deposit)
    {
        var note = new FreezeNote { Account = deposit.Account, Deposit = deposit };
        return (await grains.Account(deposit.Account).NoteAsync([note], CancellationToken.None)).Refusal?.ToRefusal();
    }

    // An account shows a payment as dropped only once its ledger has the drop.
    private static async Task<Refusal?> AwaitDropAsync(IGrainFactory grains, ScreeningCase refused, string id)
    {
        var found = await grains.Account(refused.Account!).GetPaymentAsync(id, CancellationToken.None);
        if (!found.ToOutcome().Is(out var payment, out var refusal))
            return refusal.Code.IsRetriable() ? refusal : null;
        return ScreenedPayments.NeedsVerdictToSign(payment) && payment.Screening!.Id == refused.Screening.Id
            ? new Refusal(RefusalCode.GridUnavailable, "the wallet has yet to drop it")
            : null;
    }
}
