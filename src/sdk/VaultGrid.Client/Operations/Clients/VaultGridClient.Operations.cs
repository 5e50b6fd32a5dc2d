using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

// The methods of IVaultGrid are generated from the table of operations, but for those here, which reshape their arguments.
[OperationClient]
public sealed partial class VaultGridClient
{
    /// <inheritdoc/>
    public ITrustGrid Trusts => new TrustClient(Transport);

    /// <inheritdoc/>
    public ISharedKeyGrid SharedKeys => new SharedKeyClient(Transport);

    /// <inheritdoc/>
    public IWallet Wallet => new WalletClient(Transport);

    /// <inheritdoc/>
    public IEventFeed Events => new EventClient(Transport);

    /// <inheritdoc/>
    public IWebhooks Webhooks => new WebhookClient(Transport);

    /// <inheritdoc/>
    public IClusterDoors Doors => new ClusterDoorClient(Transport);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
        RequestSubmission submission,
        IReadOnlyList<RequestApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(submission);
        var approved = new ApprovedSubmission(submission.Request, approvals, submission.Document);
        return Transport.SendAsync(RequestOperations.ExecuteApproved, approved, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<Outcome<SignatureStatus>> AuditSignAsync(
        ClusterId cluster,
        KeyId key,
        uint? node,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(ClusterKeyOperations.AuditSign, (cluster, key, new AuditMessage(message, node)), cancellationToken);
}
