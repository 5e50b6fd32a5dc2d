namespace VaultGrid.Grains.Approvals;

internal sealed partial class ApprovalRequestGrain
{
    public Task<Answer<RequestReport>> AddComparisonAsync(AddComparison command, CancellationToken cancellationToken) =>
        HandleAsync(handling => handling.AddComparisonAsync(command, cancellationToken), cancellationToken);
}
