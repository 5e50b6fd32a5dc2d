namespace VaultGrid.Grains;

/// <summary>
/// The door from outside to what belongs to no single cluster (key <see cref="IGridGrain.Key"/>), and to requests by their id.
/// </summary>
[Alias("vg.bridge.grid.v1")]
public interface IGridBridgeGrain : IGrainWithStringKey
{
    /// <summary>The grid.</summary>
    [Alias("grid")]
    Task<Answer<GridReport>> GetGridAsync(CancellationToken cancellationToken);

    /// <summary>The CAs and lists.</summary>
    [Alias("authorities")]
    Task<Answer<AuthoritiesBundle>> GetAuthoritiesAsync(CancellationToken cancellationToken);

    /// <summary>Publishes CAs and lists.</summary>
    [Alias("publish")]
    Task<Answer<PublishedAuthorities>> PublishAuthoritiesAsync(AuthoritiesBundle bundle, CancellationToken cancellationToken);

    /// <summary>One request.</summary>
    [Alias("request")]
    Task<Answer<RequestReport>> GetRequestAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>Files a request of several clusters.</summary>
    [Alias("submit")]
    Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken);

    /// <summary>Files, approves and executes a request of several clusters.</summary>
    [Alias("execute-approved")]
    Task<Answer<RequestReport>> ExecuteApprovedAsync(RequestId request, ExecuteRequest command, CancellationToken cancellationToken);

    /// <summary>The journal of a signing session; <c>session.unknown</c>.</summary>
    [Alias("session")]
    Task<Answer<SessionReport>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken);

    /// <summary>Adds an approval.</summary>
    [Alias("approve")]
    Task<Answer<RequestReport>> ApproveAsync(RequestId request, GivenApproval approval, CancellationToken cancellationToken);

    /// <summary>Adds a rejection to a request.</summary>
    [Alias("reject")]
    Task<Answer<RequestReport>> RejectAsync(RequestId request, RejectRequest command, CancellationToken cancellationToken);

    /// <summary>A request, for an administrator who decides on it; <c>request.unknown</c> for any other.</summary>
    [Alias("request-for-admin")]
    Task<Answer<RequestReport>> GetRequestForAdminAsync(RequestId request, string admin, CancellationToken cancellationToken);

    /// <summary>Has a request carried out.</summary>
    [Alias("execute")]
    Task<Answer<RequestReport>> ExecuteAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>The request history.</summary>
    [Alias("history")]
    Task<Answer<HistoryPage>> ListRequestsAsync(HistoryQuery query, CancellationToken cancellationToken);

    /// <inheritdoc cref="IKeySafetyGrain.ListAsync"/>
    [Alias("key-safety")]
    Task<Answer<KeySafetyReport>> ListKeySafetyAsync(bool fresh, CancellationToken cancellationToken);

    /// <inheritdoc cref="IKeyLimitsGrain.ListAsync"/>
    [Alias("key-limits")]
    Task<Answer<KeyLimitsReport>> ListKeyLimitsAsync(Hash256? key, CancellationToken cancellationToken);

    /// <inheritdoc cref="IExpiryGrain.ListAsync"/>
    [Alias("expiries")]
    Task<Answer<ExpiryReport>> ListExpiriesAsync(CancellationToken cancellationToken);

    /// <inheritdoc cref="IExpiryGrain.LearnAsync"/>
    [Alias("learn-certificates")]
    Task<Answer<LearnedCertificates>> LearnCertificatesAsync(LearnCertificates command, CancellationToken cancellationToken);

    /// <inheritdoc cref="IExpiryGrain.FetchAsync"/>
    [Alias("fetch-certificate")]
    Task<Answer<FetchedCertificate>> FetchCertificateAsync(Hash256 key, string? owner, CancellationToken cancellationToken);

    /// <inheritdoc cref="IExpiryGrain.ListRevokedAdminsAsync"/>
    [Alias("revoked-admins")]
    Task<Answer<RevokedKeys>> ListRevokedAdminsAsync(CancellationToken cancellationToken);
}
