namespace VaultGrid.Node;

/// <summary>All that the inner part remembers from one cycle to the next, but for the accounts, of which it has the index.</summary>
internal sealed class NodeState : IDisposable
{
    public required SecretBytes Seed { get; init; }

    public required SecretBytes LamportSeed { get; init; }

    /// <summary>What the adapter finds the key by that signs the audit log.</summary>
    public required SecretBytes AuditKey { get; init; }

    public required LamportSigner Lamport { get; init; }

    public required bool IsMetered { get; init; }

    public required bool IsGuarded { get; init; }

    /// <summary>The hash of what the hardware's generator gave last time.</summary>
    public Hash256 LastSample { get; set; }

    public AuditMark Audit { get; set; } = AuditMark.None;

    public Dictionary<Hash256, AccountFile> Accounts { get; } = [];

    public NonceStock Nonces { get; } = new();

    public static NodeState Load(SecretBytes content)
    {
        var reader = new WireReader(content.Span);
        var state = new NodeState
        {
            Seed = reader.Secret(),
            LamportSeed = reader.Secret(),
            AuditKey = reader.Secret(),
            Lamport = LamportSigner.Read(ref reader),
            IsMetered = reader.Flag(),
            IsGuarded = reader.Flag(),
            LastSample = reader.Hash(),
            Audit = AuditMark.Parse(reader.Field()).Value,
        };
        for (var left = reader.Count(AccountShelf.Limit); left > 0; left--)
            state.Accounts[reader.Hash()] = AccountFile.Read(ref reader);
        state.Nonces.Load(ref reader);
        return state;
    }

    public void Save(SecretBuffer buffer) =>
        Nonces.Save(
            buffer
                .Secret(Seed)
                .Secret(LamportSeed)
                .Secret(AuditKey)
                .Public(
                    new WireWriter()
                        .Put(Lamport)
                        .Flag(IsMetered)
                        .Flag(IsGuarded)
                        .Hash(LastSample)
                        .Bytes(Audit.ToBytes())
                        .List(Accounts, (to, account) => to.Hash(account.Key).Put(account.Value))
                )
        );

    public void Dispose()
    {
        Seed.Dispose();
        LamportSeed.Dispose();
        AuditKey.Dispose();
        Nonces.Dispose();
    }
}
