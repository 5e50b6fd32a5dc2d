using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

// Tells approvers of a comparison.
public sealed partial class OrderVerifier
{
    /// <summary>
    /// The client that orders. It signs a <see cref="ComparisonStatement"/> for each waiting request that matches its order, and the grid
    /// shows that to approvers. With null, they are warned that nobody has compared the request.
    /// </summary>
    public TlsIdentity? Requester { get; init; }

    // Only for a request that was compared with the caller's own words. One that merely matches the grid's answer may be a relay's.
    private async Task<Outcome<VerifiedOrder<T>>> TellApproversAsync<T>(
        Outcome<VerifiedOrder<T>> compared,
        CancellationToken cancellationToken
    )
    {
        if (!compared.Is(out var order, out _) || order.Request is not { } request || Requester?.Certificate.Role != CertificateRole.Client)
            return compared;
        var signature = Requester.SignStatement(ComparisonStatement.For(request.Hash), out var signer);
        var told = await _grid.AddComparisonAsync(request.Request.Id, new(signer.Der, signature), cancellationToken).ConfigureAwait(false);

        // The order stands without it, and earlier grids take none.
        return told.Refusal is { } refusal
            ? order with
            {
                Warnings = [.. order.Warnings, $"approvers won't see that the request was compared: {refusal}"],
            }
            : order;
    }
}
