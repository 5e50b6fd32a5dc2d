namespace VaultGrid.Client;

/// <summary>Compares a key as a member states it with a client's pins and with the grid's report. Null means that it fits. Pure.</summary>
internal static class KeyChecks
{
    /// <summary>The statement is no older than one that this client has seen.</summary>
    public static Refusal? AgainstPin(StatedKey key, KeyPin? pin, NodeId node)
    {
        if (pin is null || key.Standing == KeyStanding.Deleted)
            return null;
        if (pin.Deleted)
            return Unverified.Because($"node {node} still holds '{pin.Name}', which the pins know to be deleted");
        return pin.Policy is { } pinned && key.PolicyNumber <= pinned.Number && key.Policy != pinned.Hash
            ? Unverified.Because($"node {node} has policy {key.PolicyNumber} of '{pin.Name}', not the pinned policy {pinned.Number}")
            : null;
    }

    /// <summary>No other key in use is pinned under the name: in that cluster, or in any where the name stands alone.</summary>
    public static Refusal? Name(KeyReference.Named named, Hash256 key, KeyCustody? custody, PinSet pins) =>
        pins
            .Clusters.Where(cluster => named.Cluster is null || cluster.Cluster == named.Cluster)
            .SelectMany(cluster => cluster.Keys)
            .FirstOrDefault(pin => pin.Name == named.Name && pin.Key != key && !pin.Deleted && Has(pin, custody))
            is { } other
            ? Unverified.Because($"the grid shows the key {key} as '{named}', and the pins have {other.Key} under that name")
            : null;

    /// <summary>The key is in use, under this policy.</summary>
    public static Refusal? InUse(StatedKey key, Hash256 policy) => NotDeleted(key) ?? Differs(key, ("policy", key.Policy == policy));

    public static Refusal? NotDeleted(StatedKey key) =>
        key.Standing == KeyStanding.Deleted ? new Refusal(RefusalCode.KeyUnknown, $"the key '{key.Birth.KeyId}' was deleted") : null;

    public static Refusal? Report(StatedKey key, KeyStatus report) =>
        InUse(key, report.Policy)
        ?? Differs(
            key,
            ("name", key.Birth.KeyId == report.KeyId),
            ("kind", key.Birth.Kind.Name() == report.Kind),
            ("policy", Hash256.Of("policy", report.PolicyDocument.Span) == key.Policy),
            ("origin", (key.Birth.Imported is not null) == (report.Imported is true)),
            ("fingerprint", key.Birth.Fingerprint == report.Fingerprint),
            ("shares", report.Threshold is { } dealt ? IsDealtAs(key, dealt) : key.Birth.Kind.Custody() != KeyCustody.Dealt)
        );

    public static Refusal? Report(StatedKey key, SharedKeyStatus report)
    {
        var isDeleted = key.Standing == KeyStanding.Deleted;
        var differs = Differs(
            key,
            ("name", key.Birth.KeyId == report.KeyId),
            ("kind", key.Birth.Kind.Name() == report.Kind),
            ("origin", (key.Birth.Imported is not null) == (report.Imported is true)),
            ("state", isDeleted == (report.State != "in-use"))
        );
        if (differs is not null || isDeleted)
            return differs;
        return Differs(
            key,
            ("policy", key.Policy == report.Policy && Hash256.Of("policy", report.PolicyDocument.Span) == key.Policy),
            ("public key", PublicBytes.Equal(key.PublicKey.Span, report.PublicKey.Span)),
            ("version", key.Shares == report.VersionHash),
            ("holders", key.Holders.SequenceEqual(report.Holders.Select(holder => holder.Node)) && key.Needed == report.Faulty + 1),
            ("clusters", key.Clusters.SequenceEqual(report.Clusters))
        );
    }

    /// <summary>True if the root is the one that a dealt or shared key was created with, and leads to the account.</summary>
    public static bool Descends(ExtendedPublicKey account, DerivationPath path, ExtendedPublicKey root, BirthRecord birth)
    {
        // The second is SharedKey.Fingerprint, whose package this one leaves out.
        var fingerprint =
            birth.Kind.Custody() == KeyCustody.Dealt
                ? BirthRecord.FingerprintOf(root.PublicKey.Compressed, root.ChainCode)
                : Hash256.Of("shared-key", [.. root.PublicKey.Compressed, .. root.ChainCode]);
        return fingerprint == birth.Fingerprint
            && ExtendedPublicKey.Root(root.PublicKey, root.ChainCode).Derive([.. path.Steps]).Is(out var derived, out _)
            && derived.Equals(account);
    }

    public static Refusal? Differs(StatedKey key, params (string What, bool IsSame)[] facts) =>
        Array.Find(facts, fact => !fact.IsSame).What is { } what
            ? Unverified.Because($"the grid and the enclaves disagree about the {what} of '{key.Birth.KeyId}'")
            : null;

    private static bool Has(KeyPin pin, KeyCustody? custody) =>
        custody is null || !KeyKinds.TryParse(pin.Kind, out var kind) || kind.Custody() == custody;

    private static bool IsDealtAs(StatedKey key, ThresholdStatus dealt) =>
        dealt is { PublicKey.Length: 33, ChainCode.Length: 32 }
        && BirthRecord.FingerprintOf(dealt.PublicKey.Span, dealt.ChainCode.Span) == key.Birth.Fingerprint
        && dealt.Needed == key.Needed
        && dealt.Manifest == key.Shares
        && dealt.Clusters.SequenceEqual(key.Clusters);
}
