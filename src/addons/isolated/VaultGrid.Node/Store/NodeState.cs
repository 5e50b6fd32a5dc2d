namespace VaultGrid.Node;

/// <summary>All that the inner part remembers from one cycle to the next, but for the accounts, of which it has the index.</summary>
internal sealed class NodeState : IDisposable
{
    public required SecretBytes Seed { get; init; }

    public required SecretBytes LamportSeed { get; init; }

    /// <summary>What the adapter finds the key by that signs the audit log.</summary>
    public required SecretBytes AuditKey { get; init; }

    public required RenewingLamportSigner Lamport { get; init; }

    public required bool IsMetered { get; init; }

    public required bool IsGuarded { get; set; }

    /// <summary>False for a node that 0.2.0 made: its outer part's key does not follow from <see cref="Seed"/>.</summary>
    public bool HasDerivedOuterKey { get; set; }

    public StoreStamp Stamp { get; set; }

    /// <summary>How many cycles with work it has run.</summary>
    public uint Cycles { get; set; }

    /// <summary>The time of the last cycle whose clock was not known to be wrong.</summary>
    public DateTimeOffset LatestTime { get; set; } = DateTimeOffset.UnixEpoch;

    /// <summary>When the store last went on as a backup: what was signed before may be unknown.</summary>
    public DateTimeOffset? RestoredAt { get; set; }

    /// <summary>False until <see cref="RestoredAt"/> was read from a clock that seemed right.</summary>
    public bool IsRestoreDated { get; set; }

    /// <summary>How often in a row a platform's mark showed the store to be old.</summary>
    public byte Overtaken { get; set; }

    /// <summary>The number of each account's last entry in the log.</summary>
    public Dictionary<Hash256, ulong> LastEntries { get; } = [];

    /// <summary>The hash of what the hardware's generator gave last time.</summary>
    public Hash256 LastSample { get; set; }

    public AuditMark Audit { get; set; } = AuditMark.None;

    public Dictionary<Hash256, AccountFile> Accounts { get; } = [];

    public NonceStock Nonces { get; } = new();

    public static NodeState Load(SecretBytes content, uint format)
    {
        var reader = new WireReader(content.Span);
        var (seed, lamportSeed) = (reader.Secret(), reader.Secret());
        var state = new NodeState
        {
            Seed = seed,
            LamportSeed = lamportSeed,
            AuditKey = reader.Secret(),
            Lamport =
                format == 1
                    ? RenewingLamportSigner.From(LamportSigner.Read(ref reader), lamportSeed)
                    : RenewingLamportSigner.Read(ref reader),
            IsMetered = reader.Flag(),
            IsGuarded = reader.Flag(),
            LastSample = reader.Hash(),
            Audit = AuditMark.Parse(reader.Field()).Value,
        };
        for (var left = reader.Count(AccountShelf.Limit); left > 0; left--)
            state.Accounts[reader.Hash()] = AccountFile.Read(ref reader);
        state.Nonces.Load(ref reader);
        if (format == 1)
            return state;

        (state.HasDerivedOuterKey, state.Stamp) = (reader.Flag(), StoreStamp.Read(ref reader));
        (state.Cycles, state.LatestTime) = (reader.U32(), reader.Time());
        (state.RestoredAt, state.IsRestoreDated, state.Overtaken) = (reader.OptionalTime(), reader.Flag(), reader.U8());
        for (var left = reader.Count(AccountShelf.Limit); left > 0; left--)
            state.LastEntries[reader.Hash()] = reader.U64();
        return state;
    }

    public void Save(SecretBuffer buffer)
    {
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
        buffer.Public(
            new WireWriter()
                .Flag(HasDerivedOuterKey)
                .Put(Stamp)
                .U32(Cycles)
                .Time(LatestTime)
                .OptionalTime(RestoredAt)
                .Flag(IsRestoreDated)
                .U8(Overtaken)
                .List(LastEntries.Where(last => Accounts.ContainsKey(last.Key)).ToList(), (to, last) => to.Hash(last.Key).U64(last.Value))
        );
    }

    public void Dispose()
    {
        Seed.Dispose();
        LamportSeed.Dispose();
        AuditKey.Dispose();
        Nonces.Dispose();
    }
}
