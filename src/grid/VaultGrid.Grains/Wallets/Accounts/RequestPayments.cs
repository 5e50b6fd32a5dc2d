using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Answers what requests ask of the wallet.</summary>
internal sealed class RequestPayments(IGrainFactory grains, IWalletStore store) : IRequestPayments
{
    private IWalletBridgeGrain Bridge => grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key);

    public Task WakeAsync(RequestId request, CancellationToken cancellationToken) => Bridge.NoticeApprovalAsync(request, cancellationToken);

    // Not through the account, which may be waiting for this request.
    public async Task<Outcome<RequestUse>> UseOfAsync(RequestId request, CancellationToken cancellationToken) =>
        await store.FindPaymentAsync(request, cancellationToken) is { } payment ? UseOf(request, payment) : RequestUse.None;

    public async Task<Outcome<ExtendedPublicKey>> PayerKeyAsync(SignRequest request, KeyId name, CancellationToken cancellationToken)
    {
        var found = await WalletKey.FindAsync(grains, request.Cluster, name, request.Key, null, cancellationToken);
        return found.Is(out var key, out var refusal)
            ? await key.DeriveAsync(grains, request.Cluster, request.Path, cancellationToken)
            : refusal;
    }

    private static RequestUse UseOf(RequestId request, Payment payment)
    {
        if (payment.State == PaymentState.Dropped)
            return RequestUse.None;
        if (payment.Versions.Any(version => version.ApprovedIn == request && version.Hash is not null))
            return RequestUse.Signed;
        if (payment.Pending() is not { } pending)
            return RequestUse.None;
        if (!payment.GivesWay && pending.RequestId == request)
            return RequestUse.SignAsApproved;
        return (pending.ApprovedIn ?? pending.RequestId) == request ? RequestUse.LeftToWallet : RequestUse.None;
    }
}
