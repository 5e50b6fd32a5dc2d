namespace VaultGrid.Enclave;

/// <summary>What requests and keys tell an enclave about sites (Enclave/SPEC.md, "Keys across sites").</summary>
internal static class KeySites
{
    /// <summary>The hash of the policy under which this enclave wants a request approved.</summary>
    public static Hash256 PolicyAt(this Request request, VaultState state) =>
        request.Policies is null ? request.Policy : request.PolicyOf(state.Node.Cluster);

    /// <summary>
    /// True if the key was created or ever reshared across sites, may have been, or a replacement across sites still bears on it. A later
    /// request has no say in this: whoever writes one can leave <see cref="Request.Policies"/> out.
    /// </summary>
    public static bool IsAcrossSites(this VaultKey key, VaultState state) =>
        key.Material is Share part
        && (
            MayBeAcrossSites(key.Evidence, part.Certified.Version, state)
            || part.Records.Any(record => IsResharing(record) || RequestOf(record) is { Policies: not null })
        );

    /// <summary>
    /// True if the key was created across sites, or the version has a holder in a cluster that it wasn't created for. An enclave that
    /// missed the resharing can't know whose cluster that is.
    /// </summary>
    public static bool MayBeAcrossSites(KeyEvidence ofKey, KeyVersion version, VaultState state) =>
        RequestOf(ofKey.Birth) is { } creation
        && (creation.Policies is not null || (state.NamesDevices && version.Holders.Any(holder => !creation.IsFor(holder.Node.Cluster))));

    /// <summary>True for the record of a resharing or a restore. Only keys across sites keep one.</summary>
    public static bool IsResharing(ApprovedRecord record) => RequestOf(record).IsResharing();

    /// <summary>The request of a record; null if it can't be read.</summary>
    public static Request? RequestOf(ApprovedRecord record) =>
        RequestDocument.Parse(record.Request.Span).Is(out var document, out _) ? document.Request : null;
}
