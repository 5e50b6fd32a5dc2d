namespace VaultGrid.Client;

/// <summary>A key that nodes generated together.</summary>
public sealed record SharedKeyStatus
{
    /// <summary>Its name.</summary>
    public required KeyId KeyId { get; init; }

    /// <summary>The hash of its creation record: how requests and calls name it.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>
    /// Its kind: <c>ecdsa</c>, <c>ecdsa-p256</c>, <c>frost-secp256k1</c>, <c>taproot</c>, <c>ed25519</c>, <c>bls</c> or <c>dise</c>.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary><c>in-use</c> or <c>deleted</c>.</summary>
    public required string State { get; init; }

    /// <summary>
    /// The key as its verifiers have it: 33 bytes, 32 (x only) for taproot, 32 for ed25519 and dise, 48 for bls, 65 for ecdsa-p256.
    /// </summary>
    public required ReadOnlyMemory<byte> PublicKey { get; init; }

    /// <summary>The clusters of its holders, ascending.</summary>
    public required IReadOnlyList<ClusterId> Clusters { get; init; }

    /// <summary>f: any f + 1 holders use the key, f learn nothing.</summary>
    public required int Faulty { get; init; }

    /// <summary>The holders, in order of their shares.</summary>
    public required IReadOnlyList<ShareStatus> Holders { get; init; }

    /// <summary>The number of the version in force.</summary>
    public required long Version { get; init; }

    /// <summary>Its hash: what requests to refresh and reshare replace.</summary>
    public required Hash256 VersionHash { get; init; }

    /// <summary>The versions that the grid has seen, the newest last.</summary>
    public required IReadOnlyList<KeyVersionStatus> History { get; init; }

    /// <summary>The hash of the policy in force.</summary>
    public required Hash256 Policy { get; init; }

    /// <summary>That policy, canonical bytes.</summary>
    public required ReadOnlyMemory<byte> PolicyDocument { get; init; }

    /// <summary>When it was created.</summary>
    public required DateTimeOffset Created { get; init; }

    /// <summary>True where the policy asks for a refresh now.</summary>
    public required bool IsRefreshDue { get; init; }

    /// <summary>
    /// The holders whose messages in signing sessions were found wrong, since this version came or the key's silo started. Left out where
    /// there are none.
    /// </summary>
    public IReadOnlyList<Blame>? Blamed { get; init; }

    /// <summary>True if the key existed before it was shared (docs/more/keys.md). Null for every other.</summary>
    public bool? Imported { get; init; }

    /// <summary>The ceremony that has to end before another refresh or resharing can. Left out where there is none.</summary>
    public BindingStatus? Binding { get; init; }
}

/// <summary>A holder of a share.</summary>
/// <param name="Node">The node.</param>
/// <param name="Share">The share's number, from 1.</param>
/// <param name="State"><c>held</c>, <c>missing</c>, <c>behind</c>, <c>destroyed</c> or <c>silent</c>.</param>
/// <param name="Version">The version that it knows; 0 where it did not answer.</param>
public sealed record ShareStatus(NodeId Node, int Share, string State, long Version);

/// <summary>A version of a key.</summary>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="Made">The ceremony that made it: <c>generate</c>, <c>import</c>, <c>refresh</c> or <c>reshare</c>.</param>
/// <param name="Parties">n.</param>
/// <param name="Faulty">f.</param>
/// <param name="Seen">When the grid learnt of it.</param>
public sealed record KeyVersionStatus(long Number, Hash256 Hash, string Made, int Parties, int Faulty, DateTimeOffset Seen);

/// <summary>Which shared keys are wanted.</summary>
public sealed record SharedKeyQuery : PageQuery
{
    /// <summary>Only keys of this name.</summary>
    public KeyId? Name { get; init; }
}

/// <summary>What proves a key.</summary>
/// <param name="Certified">The version in force with its votes, in the enclaves' encoding.</param>
/// <param name="Evidence">The key's creation and policies with their approvals, likewise.</param>
/// <param name="Statements">What its holders say of it now, signed by their device keys.</param>
public sealed record SharedKeyEvidence(
    ReadOnlyMemory<byte> Certified,
    ReadOnlyMemory<byte> Evidence,
    IReadOnlyList<DeviceStatement> Statements
)
{
    /// <summary>
    /// The <c>repair-share</c> requests that gave holders other devices than the version names, the oldest first. They are the grid's word.
    /// Left out where there are none.
    /// </summary>
    public IReadOnlyList<ReadOnlyMemory<byte>>? Replacements { get; init; }

    /// <summary>The holders' proofs for a recent policy, in the enclaves' encoding. Left out where the grid has none.</summary>
    public ReadOnlyMemory<byte>? Voucher { get; init; }
}
