namespace VaultGrid.Grains.Approvals;

/// <content>
/// Requests whose keepers sign them with one nonce only. The wallet chooses it: signed as it stands, such a request could be spent on a
/// nonce that a later payment has taken.
/// </content>
internal sealed partial class RequestHandling
{
    /// <summary>The answer to whoever executes such a request before the wallet has had it signed. It isn't stored.</summary>
    public static readonly Refusal LeftToWallet = new(
        RefusalCode.ApprovalQuorum,
        "the wallet has this payment signed once it has its approvals; 'vaultgrid wallet status' says what it waits for"
    );

    private NonceKeepers? KeepersOf(RequestReport report) =>
        ReplacementDocument.Is(report.Request.Span) ? null : (Document.Request as SignRequest)?.Keepers;

    // Null where its payment has the approved nonce, so that it is signed like any other request.
    private async Task<Answer<RequestReport>?> FollowPaymentAsync(
        RequestReport report,
        NonceKeepers keepers,
        CancellationToken cancellationToken
    )
    {
        var found = await desk.Grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key).FindPaymentAsync(id, cancellationToken);
        if (found.Refusal?.ToRefusal() is { Code: not RefusalCode.ResourceUnknown } unasked)
            return unasked;

        var payment = found.Value is { State: not PaymentState.Dropped } open ? open : null;
        if (payment?.Versions.Any(version => version.ApprovedIn == id && version.Hash is not null) is true)
        {
            await PersistAsync(report = RequestDecisions.Done(report, new Carried(keepers.Nodes[0].Node, null, report.Key), Now));
            return report;
        }

        if (payment is { GivesWay: false } && payment.Pending()?.RequestId == id)
            return null;
        if (payment?.Pending() is { } pending && (pending.ApprovedIn ?? pending.RequestId) == id)
            return LeftToWallet;

        var ended = new Refusal(RefusalCode.WalletConflict, "no payment of the wallet waits for this request");
        await PersistAsync(RequestDecisions.Refuse(report, ended, Now));
        return ended;
    }
}
