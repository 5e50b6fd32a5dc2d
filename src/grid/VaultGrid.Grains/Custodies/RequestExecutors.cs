namespace VaultGrid.Grains.Custodies;

/// <summary>Chooses a request's executor, and answers what else depends on its key's custody.</summary>
internal sealed class RequestExecutors(
    CopiedKeyExecutor copied,
    DealtKeyExecutor dealt,
    SharedKeyExecutor shared,
    RightsExecutor rights,
    TrustExecutor trusts
)
{
    /// <summary>True if nodes may lack the result until their cluster is synchronised.</summary>
    public static bool NeedsSynchronisation(Request request) =>
        request switch
        {
            SignRequest => false,
            ChangePolicyRequest => true,
            _ => request.Clusters is null && !SharedKeyExecutor.MakesVersion(request),
        };

    public async ValueTask<IRequestExecutor> ForAsync(Request request, CancellationToken cancellationToken)
    {
        if (await shared.TakesAsync(request, cancellationToken))
            return shared;
        return request switch
        {
            ChangeRightsRequest => rights,
            BootstrapTrustRequest => trusts,
            { Clusters: not null } => dealt,
            _ => copied,
        };
    }

    /// <summary>True for a batch whose items are signed one by one. Only digests of a copied key are signed in one call.</summary>
    public async ValueTask<bool> SignsByItemAsync(Request request, CancellationToken cancellationToken)
    {
        if (request is not SignRequest { Subject: SigningSubject.Batch batch })
            return false;
        if (batch.Algorithm != SigningAlgorithm.EcdsaSecp256k1 || request.Clusters is not null)
            return true;
        return await shared.TakesAsync(request, cancellationToken);
    }

    /// <summary>True for a deletion or a holder's replacement that is in force: other sites may have done it without this one.</summary>
    public async ValueTask<bool> IsInForceAsync(RequestDocument document, CancellationToken cancellationToken) =>
        document.Request is DeleteKeyRequest or RepairShareRequest
        && await shared.FindDoneAsync(document.Request, document.Hash, cancellationToken) is not null;
}
