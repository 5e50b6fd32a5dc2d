using VaultGrid.LocalGrid;

namespace VaultGrid.Testing;

/// <summary>Changes shared keys' policies behind the back of a test's clients.</summary>
public static class SharedPolicies
{
    /// <summary>Enacts the successor of the policy in force of a key of one cluster, and returns it.</summary>
    public static async Task<KeyPolicy> ChangeSharedPolicyAsync(
        this LocalVaultGrid grid,
        KeyId name,
        Func<KeyPolicy, KeyPolicy> change,
        CancellationToken cancellationToken
    )
    {
        var key = (await grid.Client.SharedKeys.ListAsync(new() { Name = name }, cancellationToken)).Value.Items.Single();
        var inForce = KeyPolicy.Parse(key.PolicyDocument.Span).Value;
        var next = change(inForce).Following(inForce, keepsRequests: false).Value;
        var request = new ChangePolicyRequest
        {
            Id = LocalRequests.NewId(),
            Cluster = key.Clusters.Single(),
            Key = key.Key,
            Policy = key.Policy,
            Replaces = key.Policy,
            NextPolicy = next.Hash(),
            Revocations = grid.Requests.Revocations,
            Expires = grid.Requests.Expires,
            Purpose = "another policy",
        };
        await grid.Requests.DoAsync(RequestDocument.Of(request), next.ToUtf8(), inForce.Quorum, cancellationToken);
        return next;
    }
}
