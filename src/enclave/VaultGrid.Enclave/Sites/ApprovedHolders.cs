namespace VaultGrid.Enclave;

/// <summary>
/// Whether an enclave that holds nothing of a key across sites may take a version of it. A version names its own voters, and any site can
/// certify devices, so the votes count only among holders that this site's administrators approved.
/// </summary>
internal sealed class ApprovedHolders(RequestCheck requests, SharedEvidenceCheck evidence)
{
    /// <summary>True if the version's holders may be another site's.</summary>
    public static bool AreNeeded(KeyEvidence ofKey, KeyVersion version, RequestDocument? beside, VaultState state) =>
        beside?.Request.Policies is not null || KeySites.MayBeAcrossSites(ofKey, version, state);

    /// <summary>True for a request that asks for the nodes and the f of a version.</summary>
    public static bool IsResharingTo(KeyVersion version, RequestDocument? document) =>
        document is not null && document.Request.IsResharing() && AreOf(version, document.Request.NewHolders()!);

    /// <summary>The refusal of a version whose holders this site did not approve.</summary>
    public static Refusal NotApproved(KeyVersion version) =>
        new(
            RefusalCode.ApprovalQuorum,
            $"version {version.Number} needs more than f votes of holders that this site's administrators approved: "
                + "bring the approved resharing with it, or reshare the key"
        );

    /// <summary>The resharing, restore or replacement that came with a version, if it is of that key and this site approved it.</summary>
    public RequestDocument? Beside(LearnVersionCall call, VaultState state) =>
        RequestDocument.Parse(call.Request.Span).Is(out var document, out _)
        && (document.Request.IsResharing() || document.Request is RepairShareRequest)
        && document.Request.ExistingKey() == call.Certified.Version.Key
        && requests.Quorum(document, call.Approvals, state.Admins!, state).Refusal is null
            ? document
            : null;

    /// <summary>Checks the voters of a verified version against the key's creation, and against the resharing beside it.</summary>
    public Outcome<Done> Check(CertifiedVersion certified, KeyEvidence ofKey, RequestDocument? beside, VaultState state)
    {
        var voters = evidence.Voters(certified, state);
        var creation = (ISharedKeyBirth)KeySites.RequestOf(ofKey.Birth)!;
        var isVouchedFor =
            voters.Any(state.Devices.Contains)
            || Vouch(creation.Holders, creation.Devices)
            || (beside?.Request is ReshareKeyRequest resharing && Vouch(resharing.Holders, resharing.Devices))
            || (beside?.Request is RestoreSharedKeyRequest restore && Vouch(restore.Holders, restore.Devices));
        return isVouchedFor ? default(Done) : NotApproved(certified.Version);

        bool Vouch(HolderSet holders, NamedDevices? devices) =>
            devices is not null
            && AreOf(certified.Version, holders)
            && holders.Nodes.Zip(devices.Keys, (node, device) => new KeyHolder(node, device)).Count(voters.Contains) > holders.Faulty;
    }

    private static bool AreOf(KeyVersion version, HolderSet holders) =>
        holders.Faulty == version.Faulty && holders.Nodes.SequenceEqual(version.Holders.Select(holder => holder.Node));
}
