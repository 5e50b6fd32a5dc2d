namespace VaultGrid.Grains.Custodies;

/// <summary>Has enclaves carry out approved requests. Every execution may be repeated.</summary>
internal interface IRequestExecutor
{
    /// <summary>True if a request across sites must not be begun until enough sites have their own quorum.</summary>
    bool NeedsSiteQuorums => false;

    /// <summary>Carries the request out as far as it goes now.</summary>
    Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken);
}
