namespace VaultGrid.Client;

/// <summary>A freeze in force. But for its signature, it is only the grid's word.</summary>
public sealed record FreezeStatus
{
    /// <summary>The name of the client whose permits are frozen. Left out where the whole key is.</summary>
    public string? Client { get; init; }

    /// <summary>What a lift must name. Each new freeze of the subject raises it.</summary>
    public required ulong Round { get; init; }

    /// <summary>The round that was signed, where the grid had to raise it above the freeze before. Left out otherwise.</summary>
    public ulong? SignedRound { get; init; }

    /// <summary>The administrator's words. They may look like markup: show them as text.</summary>
    public required string Reason { get; init; }

    /// <summary>The administrator's identity, such as <c>vaultgrid://admin/2</c>.</summary>
    public required string By { get; init; }

    /// <summary>When this grid learned of it.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The holders that store it.</summary>
    public required IReadOnlyList<NodeId> Holders { get; init; }

    /// <summary>The holders that lack it, or don't answer.</summary>
    public required IReadOnlyList<NodeId> Lacking { get; init; }

    /// <summary>The administrator's certificate, DER.</summary>
    public required ReadOnlyMemory<byte> Certificate { get; init; }

    /// <summary>The administrator's signature.</summary>
    public required ReadOnlyMemory<byte> Signature { get; init; }

    /// <summary>The freeze that it says of a key. Nothing is verified.</summary>
    public KeyFreeze ToFreeze(Hash256 key) =>
        new FreezeSubmission(SignedRound ?? Round, Reason, Certificate, Signature, Client).ToFreeze(key);
}

/// <summary>A key's freezes in force.</summary>
/// <param name="Items">At most one of the whole key, and one for each client.</param>
public sealed record KeyFreezes(IReadOnlyList<FreezeStatus> Items)
{
    /// <summary>The payees whom the quorum has removed, and whom the policy still lists. Left out for none.</summary>
    public IReadOnlyList<RemovalStatus>? Removals { get; init; }

    /// <summary>The freezes and removals that it says of a key. Nothing is verified.</summary>
    public IEnumerable<KeyFreeze> ToFreezes(Hash256 key) =>
        Items
            .Select(status => status.ToFreeze(key))
            .Concat((Removals ?? []).Select(removal => removal.ToFreeze()).OfType<KeyFreeze>().Where(freeze => freeze.Key == key));
}
