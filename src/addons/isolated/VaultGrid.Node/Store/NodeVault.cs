using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Node;

/// <summary>
/// The inner part's store, keys and audit log, open for one cycle. Nothing of a cycle counts before <see cref="Commit"/>; disposing wipes
/// it all.
/// </summary>
internal sealed class NodeVault : IDisposable
{
    private readonly NodeSettings _settings;
    private readonly SealedFile _file;
    private readonly Stack<IDisposable> _opened;

    private NodeVault(NodeSettings settings, SealedFile file, NodeState state, MixedRandom random, NodeLog log, Stack<IDisposable> opened)
    {
        (_settings, _file, State, Random, AuditLog, _opened) = (settings, file, state, random, log, opened);
        AccountLog = new AccountLog(log, state, settings.Directory);
        opened.Push(Identity = new SecretIdentity(state.Seed));
        opened.Push(Accounts = new AccountShelf(file, state.Accounts));
        Now = DateTimeOffset.FromUnixTimeSeconds(settings.Time.GetUtcNow().ToUnixTimeSeconds());
    }

    public NodeState State { get; }

    public SecretIdentity Identity { get; }

    public AccountShelf Accounts { get; }

    public MixedRandom Random { get; }

    public NodeLog AuditLog { get; }

    public AccountLog AccountLog { get; }

    /// <summary>The time of the whole cycle.</summary>
    public DateTimeOffset Now { get; }

    public bool IsGuarded => State.IsGuarded;

    /// <summary>
    /// True in the last quarter of the Lamport keys, which is spent slowly: users need time to leave, whoever burnt the others.
    /// </summary>
    public bool IsOnReserve => State.Lamport.Left <= State.Lamport.Total / 4;

    public static Outcome<NodeVault> Open(NodeSettings settings) =>
        Open(settings, (file, _) => file.Read().Then(content => Load(content, file.Format)));

    /// <summary>Lets a store go on that may be old. How many Lamport keys it passed over.</summary>
    public static Outcome<uint> Restore(NodeSettings settings)
    {
        if (
            !Open(settings, (file, _) => file.ReadOfAnyAge().Then(content => Load(content, file.Format)))
                .Is(out var opened, out var refusal)
        )
            return refusal;
        using var vault = opened;
        if (!new StoreRecovery(vault, vault._file).Restore().Is(out var skipped, out refusal))
            return refusal;
        vault.State.IsGuarded = vault._file.IsGuarded;
        vault.Commit();
        return skipped;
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
                Lamport = RenewingLamportSigner.From(LamportSigner.Create(lamportSeed, lamportHeight), lamportSeed),
                HasDerivedOuterKey = true,
                IsMetered = isMetered,
                IsGuarded = file.IsGuarded,
            };
        });

    /// <summary>Comes before a cycle's work, which must not rest on a store that was put back.</summary>
    public Refusal? RecoverIfOld(IEnumerable<NodeMark> marks) =>
        new StoreRecovery(this, _file).Check(isCopy: !_file.HasCounter && !State.Stamp.IsIn(_settings.Directory.Inner), marks);

    public void Log(AuditNote note) => AuditLog.Write(note);

    /// <summary>Writes an entry that the account's devices can ask for.</summary>
    public void Log(AuditNote note, Hash256 account) => AuditLog.Write(note, account);

    public NonceBatch IssueNonces(Hash256 platform, int room)
    {
        var (keys, expires) = State.Nonces.Issue(State.Lamport.Next, platform, room, Now, Random);
        return NonceBatch.Sign(Identity, State.Lamport, State.LamportSeed, platform, expires, keys);
    }

    /// <summary>Log, accounts, stamp, store, guard: in this order a power cut leaves the whole cycle or nothing of it.</summary>
    public void Commit()
    {
        var (logged, stamp) = (AuditLog.Flush(), State.Stamp);
        _settings.Probe?.Invoke(CommitStep.Logged);
        Accounts.WriteChanged();
        _settings.Probe?.Invoke(CommitStep.AccountsWritten);

        (State.Audit, State.LastSample, State.Stamp) = (logged, Random.Sample, stamp.Renew(_settings.Directory.Inner));
        using var content = new SecretBuffer();
        State.Save(content);
        _file.Write(content, SealedFile.NewestFormat, State.Lamport.Spent, () => _settings.Probe?.Invoke(CommitStep.Stored));
        _settings.Probe?.Invoke(CommitStep.Guarded);
        Accounts.DeleteReplaced();
        stamp.Delete(_settings.Directory.Inner);
        AuditLog.Close();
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
                return new Refusal(
                    RefusalCode.StoreVersion,
                    "the store stands under a version guard, and inner/options names none: name it with 'vaultgrid-node restore --version-guard FILE'"
                );
            if (random.Repeats(state.LastSample) is { } repeating)
                return repeating;
            if (!Keep(file.Adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, state.AuditKey)).Is(out var key, out refusal))
                return refusal;

            var folders = new LogFolders(settings.Directory, options.Enclave.Audit.Limit ?? settings.LogLimit);
            var log = new NodeLog(settings, folders, state, key);
            opened.Push(log);
            return vault = new NodeVault(settings, file, state, random, log, opened);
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

    private static Outcome<NodeState> Load(SecretBytes content, uint format)
    {
        using (content)
            return NodeState.Load(content, format);
    }

    private static void Close(Stack<IDisposable> opened)
    {
        while (opened.TryPop(out var last))
            last.Dispose();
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
