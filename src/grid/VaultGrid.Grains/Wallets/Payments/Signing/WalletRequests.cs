using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Wallets;

/// <summary>What payments ask of their signing requests.</summary>
internal sealed class WalletRequests(
    FreezeView freezes,
    DepositGate gate,
    IGrainFactory grains,
    RequestDesk desk,
    RequestReader reader,
    RequestRecords records,
    LapsedApprovals lapsed,
    ApprovalScreen screen,
    PolicyView policies,
    OtherSites sites
)
{
    public bool HasOtherSites => !sites.All.IsEmpty;

    public IApprovalRequestGrain GrainOf(RequestId request) => grains.Request(request);

    public Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken) =>
        desk.SubmitAsync(request, command, cancellationToken);

    /// <inheritdoc cref="RequestReader.FindAsync"/>
    public ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken) =>
        reader.FindAsync(request, cancellationToken);

    /// <summary>The row as it is stored, without a look at its approvals.</summary>
    public ValueTask<RequestRecord> FindStoredAsync(RequestId request, CancellationToken cancellationToken) =>
        records.FindAsync(request, cancellationToken);

    /// <summary>The row with the approvals that still count, even if the request is closed.</summary>
    public async ValueTask<RequestRecord> FindWithoutLapsedAsync(RequestId request, CancellationToken cancellationToken) =>
        await lapsed.RemoveFromAsync(await records.FindAsync(request, cancellationToken), cancellationToken);

    public ImmutableArray<PolicyAdmin> ApproversOf(ImmutableArray<GivenApproval> approvals) => screen.Recall(approvals).Admins;

    public ValueTask<KeyPolicy?> FindPolicyAsync(Request request, CancellationToken cancellationToken) =>
        policies.FindAsync(grains, request, cancellationToken);

    public bool IsAcrossSites(Request request) => sites.HaveClusterOf(request);

    /// <summary>Refuses while a request's whole key is frozen.</summary>
    public ValueTask<Refusal?> CheckFrozenAsync(SignRequest request) => freezes.CheckAsync(request.Key, default, []);

    public async Task<Refusal?> CheckFundsAsync(
        RequestId id,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    ) => (await FindAsync(id, cancellationToken)).Report is { } filed ? await gate.TryAsync(filed, approvals, cancellationToken) : null;
}
