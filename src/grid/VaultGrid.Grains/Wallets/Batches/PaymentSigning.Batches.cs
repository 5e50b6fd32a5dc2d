namespace VaultGrid.Grains.Wallets;

/// <content>Payouts that are items of a batch's request.</content>
internal sealed partial class PaymentSigning
{
    /// <summary>What a payout lacks of its batch's approvals, or of its screening; null if they may suffice.</summary>
    public async Task<string?> LackAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken) =>
        (await LackAsync(payout, payout.Versions[0], approvals, cancellationToken)).Lack
        ?? (await strangers.HoldSigningAsync(payout))?.Detail;

    /// <summary>
    /// Has a payout signed under its batch's approvals. Its item is filed under an id of its own, so one that was withdrawn stays unsigned.
    /// </summary>
    /// <returns>False where the grid could not answer, and is worth asking again soon.</returns>
    public async Task<bool> SignItemAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        using var held = await _locks.TakeAsync(payout.Versions[0].RequestId!.Value, cancellationToken);
        return await SignUnderAsync(payout, approvals, cancellationToken);
    }

    /// <summary>Drops a payout of a rejected batch, unless its item was signed before.</summary>
    public async Task EndItemAsync(Payment payout, RequestReport rejected, CancellationToken cancellationToken)
    {
        using var held = await _locks.TakeAsync(payout.Versions[0].RequestId!.Value, cancellationToken);
        await EndUnderAsync(payout, rejected, cancellationToken);
    }

    private async Task<bool> SignUnderAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        var version = payout.Versions[0];
        var id = version.RequestId!.Value;
        var command = new ExecuteRequest(SubmissionOf(payout, version), approvals);
        var answer = await requests.GrainOf(id).ExecuteApprovedAsync(command, cancellationToken);
        if ((answer.Value ?? (await requests.FindStoredAsync(id, cancellationToken)).Report) is { State: not RequestState.Open } closed)
        {
            await CloseAsync(payout, version, closed);
            return true;
        }

        var isLost = answer.Refusal!.ToRefusal().Code.IsRetriable();
        if (MayBeSignedDespite(answer.Refusal, version))
            await MarkPerhapsSignedAsync(payout, version);
        await NoteAsync(payout, version, answer.Refusal.Detail);
        return !isLost;
    }

    private async Task EndUnderAsync(Payment payout, RequestReport rejected, CancellationToken cancellationToken)
    {
        var version = payout.Versions[0];
        var id = version.RequestId!.Value;
        await MarkLostAnswerAsync(payout, version, cancellationToken);
        var item = (await requests.FindStoredAsync(id, cancellationToken)).Report;
        if (item is { State: RequestState.Open })
            item = (
                await requests
                    .GrainOf(id)
                    .WithdrawAsync(
                        SubmissionOf(payout, version),
                        payout.Batch is null ? "its request was rejected" : "its batch was rejected",
                        cancellationToken
                    )
            ).Value;
        await CloseAsync(payout, version, item is { State: RequestState.Done } ? item : rejected);
    }
}
