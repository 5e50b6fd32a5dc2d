namespace VaultGrid.Grains.Approvals;

/// <summary>The rights of callers who left the execution of a request to the grid.</summary>
public interface IExecutionRights
{
    /// <summary>Why a caller may not execute a request now; null where it may.</summary>
    Task<Refusal?> CheckAsync(WebhookOwner caller, ReadOnlyMemory<byte> request, CancellationToken cancellationToken);
}
