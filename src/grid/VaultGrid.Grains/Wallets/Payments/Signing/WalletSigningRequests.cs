using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Wallets;

/// <summary>The wallet's access to the signing requests of its transactions.</summary>
internal sealed class WalletSigningRequests(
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
    public Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken) =>
        desk.SubmitAsync(request, command, cancellationToken);

    /// <summary>Has the enclaves sign a signing request's transaction, with the approvals collected for that request.</summary>
    public Task<Answer<RequestReport>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        grains.Request(request).ExecuteAsync(cancellationToken);

    /// <summary>Has a transaction signed under the approvals of another request, which covers the transaction.</summary>
    public Task<Answer<RequestReport>> ExecuteWithApprovalsAsync(
        Payment payment,
        PaymentVersion version,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    ) =>
        grains
            .Request(version.RequestId!.Value)
            .ExecuteApprovedAsync(new(version.ToSubmitCommand(payment.Caller), approvals), cancellationToken);

    /// <summary>Closes a transaction's signing request. If the request was closed already, the answer tells how.</summary>
    public Task<Answer<RequestReport>> WithdrawAsync(
        Payment payment,
        PaymentVersion version,
        string why,
        CancellationToken cancellationToken
    ) => grains.Request(version.RequestId!.Value).WithdrawAsync(version.ToSubmitCommand(payment.Caller), why, cancellationToken);

    /// <inheritdoc cref="RequestReader.FindAsync"/>
    public ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken) =>
        reader.FindAsync(request, cancellationToken);

    /// <summary>Reads a signing request as stored, without checking whether its approvals still count.</summary>
    public ValueTask<RequestRecord> FindStoredAsync(RequestId request, CancellationToken cancellationToken) =>
        records.FindAsync(request, cancellationToken);

    /// <summary>Reads a signing request with the approvals that still count, even if the request is closed.</summary>
    public async ValueTask<RequestRecord> FindWithValidApprovalsAsync(RequestId request, CancellationToken cancellationToken) =>
        await lapsed.RemoveFromAsync(await records.FindAsync(request, cancellationToken), cancellationToken);

    public ImmutableArray<PolicyAdmin> ApproversOf(ImmutableArray<GivenApproval> approvals) => screen.Recall(approvals).Admins;

    public ValueTask<KeyPolicy?> FindPolicyAsync(Request request, CancellationToken cancellationToken) =>
        policies.FindAsync(grains, request, cancellationToken);

    /// <summary>True if nodes of another site hold the key that signs this transaction.</summary>
    public bool IsKeySharedWithOtherSite(PaymentVersion version) => !sites.All.IsEmpty && sites.HaveClusterOf(version.ReadRequest());

    /// <summary>True if the request names the only nodes that may sign it (its keepers), and one of them can't sign now.</summary>
    public async Task<bool> IsRequiredSignerDownAsync(PaymentVersion version)
    {
        if (version.ReadRequest() is not { Keepers: not null } request)
            return false;
        var missing = await WalletKeepers.MissingAsync(grains, request, CancellationToken.None);
        return missing.Count > 0;
    }
}
