namespace VaultGrid.Grains;

/// <summary>
/// A key's policy that was replaced (key: its hash). Open requests and backups go on naming it after the key's evidence has dropped it.
/// </summary>
[Alias("vg.former-policy.v1")]
public interface IFormerPolicyGrain : IGrainWithStringKey
{
    /// <summary>The document; empty where the grid hasn't seen it replaced.</summary>
    [Alias("get")]
    Task<PolicyNews> GetAsync(CancellationToken cancellationToken);

    /// <summary>Stores the document.</summary>
    [Alias("keep")]
    Task KeepAsync(PolicyNews policy, CancellationToken cancellationToken);
}
