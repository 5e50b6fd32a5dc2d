using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Node;

/// <summary>
/// The inner part's store, keys and audit log, open for one cycle. Nothing of a cycle counts before <see cref="Commit"/>; disposing wipes
/// it all.
/// </summary>
internal sealed class NodeVault : IDisposable
{
    // Each cycle verifies the newest file of the log, so files are short.
    private static readonly AuditSpace LogSpace = new(32 * 1024);

    // An isolated node is in no cluster; entries of the log have to name one.
    private static readonly NodeId LogName = new(new ClusterId(1), 1);

    private readonly NodeSettings _settings;
    private readonly SealedFile _file;
    private readonly IDeviceKey _logKey;
    private readonly Stack<IDisposable> _opened;
    private ulong _logged;

    private NodeVault(
        NodeSettings settings,
        SealedFile file,
        NodeState state,
        MixedRandom random,
        IDeviceKey logKey,
        AuditTrail trail,
        Stack<IDisposable> opened
    )
    {
        (_settings, _file, State, Random, _logKey, Trail, _opened) = (settings, file, state, random, logKey, trail, opened);
        opened.Push(Identity = new SecretIdentity(state.Seed));
        opened.Push(Accounts = new AccountShelf(file, state.Accounts));
        Now = DateTimeOffset.FromUnixTimeSeconds(settings.Time.GetUtcNow().ToUnixTimeSeconds());
    }

    public NodeState State { get; }

    public SecretIdentity Identity { get; }

    public AccountShelf Accounts { get; }

    public MixedRandom Random { get; }

    public AuditTrail Trail { get; }

    /// <summary>The time of the whole cycle.</summary>
    public DateTimeOffset Now { get; }

    public bool IsGuarded => State.IsGuarded;

    /// <summary>
    /// True in the last quarter of the Lamport keys, which is spent slowly: users need time to leave, whoever burnt the others.
    /// </summary>
    public bool IsOnReserve => State.Lamport.Left <= State.Lamport.PublicKey.Capacity / 4;

    public static Outcome<NodeVault> Open(NodeSettings settings) => Open(settings, (file, _) => file.Read().Then(Load));

    /// <summary>
    /// Lets a store go on that may be old, without anything in it that is for one use. How many Lamport keys it passed over.
    /// </summary>
    public static Outcome<uint> Restore(NodeSettings settings)
    {
        if (!Open(settings, (file, _) => file.ReadOfAnyAge().Then(Load)).Is(out var opened, out var refusal))
            return refusal;
        using var vault = opened;
        var (state, lamport) = (vault.State, vault.State.Lamport);

        // A cycle spends one Lamport key at most.
        var missed = vault._file.CatchUp(assumed: lamport.PublicKey.Capacity >> lamport.PublicKey.Height);
        if (missed >= lamport.Left)
            return new Refusal(
                RefusalCode.StoreVersion,
                $"the store may have missed {missed} cycles and has only {lamport.Left} Lamport keys: use a newer backup"
            );
        lamport.Skip(state.LamportSeed, (uint)missed);
        state.Nonces.DropAll();
        vault.Accounts.MarkRestored();
        vault._logged = vault.Trail.Write(
            new AuditNote("node.restore") { Subject = $"to entry {state.Audit.Number}; {missed} Lamport keys passed over" }
        );
        vault.Commit();
        return (uint)missed;
    }

    public static Outcome<NodeVault> Create(NodeSettings settings, bool isMetered, int lamportHeight) => Open(settings, (file, random) =>
        {
            if (!file.IsNew)
                return new Refusal(RefusalCode.StateConflict, $"{file.Directory.StorePath} is there already");
            if (file.Outdated() is not null)
                return new Refusal(RefusalCode.StoreVersion, "the version guard is another store's: name a new file");
            var lamportSeed = SecretBytes.Random(SecretIdentity.SeedLength, random);
            return new NodeState
            {
                Seed = SecretBytes.Random(SecretIdentity.SeedLength, random),
                LamportSeed = lamportSeed,
                AuditKey = file.Adapter.CreateDeviceKey(DeviceKeyAlgorithm.P256),
                Lamport = LamportSigner.Create(lamportSeed, lamportHeight),
                IsMetered = isMetered,
                IsGuarded = file.IsGuarded,
            };
        });

    public void Log(AuditNote note)
    {
        if (_logged == 0)
            NoteUndone();
        _logged = Trail.Write(note);
    }

    /// <summary>For verifying the log from an entry on.</summary>
    public AuditChain ChainBefore(AuditEntry first) => AuditChain.After(LogName, _logKey.PublicKey, first.Number - 1, first.Previous);

    public NonceBatch IssueNonces(Hash256 platform, int room)
    {
        var (keys, expires) = State.Nonces.Issue(State.Lamport.Next, platform, room, Now, Random);
        return NonceBatch.Sign(Identity, State.Lamport, State.LamportSeed, platform, expires, keys);
    }

    /// <summary>Log, accounts, store, guard: in this order a power cut leaves the whole cycle or nothing of it.</summary>
    public void Commit()
    {
        if (_logged == 0)
            NoteUndone();
        if (!Trail.Wait(_logged) || Trail.IsBroken)
            throw new IOException("the audit log could not be written");
        _settings.Probe?.Invoke(CommitStep.Logged);
        Accounts.WriteChanged();
        _settings.Probe?.Invoke(CommitStep.AccountsWritten);

        (State.Audit, State.LastSample) = (new AuditMark(Trail.Kept.Number, Trail.Kept.Hash, 0, null), Random.Sample);
        using var content = new SecretBuffer();
        State.Save(content);
        _file.Write(content, () => _settings.Probe?.Invoke(CommitStep.Stored));
        _settings.Probe?.Invoke(CommitStep.Guarded);
        Accounts.DeleteReplaced();
    }

    public void Dispose() => Close(_opened);

    private static Outcome<NodeVault> Open(NodeSettings settings, Func<SealedFile, MixedRandom, Outcome<NodeState>> read)
    {
        if (!settings.Directory.ReadInnerOptions().Is(out var options, out var refusal))
            return refusal;
        var (opened, vault) = (new Stack<IDisposable>(), default(NodeVault));
        try
        {
            if (!Keep(SealedFile.Open(options.Enclave)).Is(out var file, out refusal))
                return refusal;
            if (!Keep(MixedRandom.Open(file.Adapter, options.Entropy, settings.EntropyPatience)).Is(out var random, out refusal))
                return refusal;
            if (!Keep(read(file, random)).Is(out var state, out refusal))
                return refusal;
            if (state.IsGuarded && !file.IsGuarded)
                return new Refusal(RefusalCode.StoreVersion, "the store stands under a version guard, and inner/options names none");
            if (random.Repeats(state.LastSample) is { } repeating)
                return repeating;
            if (!Keep(file.Adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, state.AuditKey)).Is(out var key, out refusal))
                return refusal;

            var signer = VaultState.Fresh with
            {
                Identity = new DeviceIdentity(LogName, DeviceKeyAlgorithm.P256, key.PublicKey, default, default, key, null),
                Audit = state.Audit,
            };
            if (
                !Keep(
                        AuditTrail.Open(
                            file.Directory.AuditPath,
                            signer,
                            new EnclaveClock(settings.Time, DateTimeOffset.UnixEpoch),
                            LogSpace
                        )
                    )
                    .Is(out var trail, out refusal)
            )
                return refusal;
            return vault = new NodeVault(settings, file, state, random, key, trail, opened);
        }
        finally
        {
            if (vault is null)
                Close(opened);
        }

        Outcome<T> Keep<T>(Outcome<T> outcome)
            where T : IDisposable
        {
            if (outcome.Is(out var value, out _))
                opened.Push(value);
            return outcome;
        }
    }

    private static Outcome<NodeState> Load(SecretBytes content)
    {
        using (content)
            return NodeState.Load(content);
    }

    private static void Close(Stack<IDisposable> opened)
    {
        while (opened.TryPop(out var last))
            last.Dispose();
    }

    // The log is written before the store, so it may tell of a cycle whose answers never left.
    private void NoteUndone()
    {
        if (Trail.Kept.Number > State.Audit.Number)
            _logged = Trail.Write(
                new AuditNote("cycle.undone") { Subject = $"entries {State.Audit.Number + 1} to {Trail.Kept.Number} took no effect" }
            );
    }
}

/// <summary>How far a commit has come.</summary>
internal enum CommitStep
{
    Logged,
    AccountsWritten,
    Stored,
    Guarded,
}
