namespace VaultGrid.Node;

/// <summary>An isolated node in a directory, for programs that set one up or emulate one.</summary>
public sealed class IsolatedNode(string directory)
{
    internal NodeSettings Settings { get; } = new(new NodeDirectory(directory));

    /// <summary>Makes the keys of both parts, the store and the mailbox.</summary>
    /// <param name="name">What users call the node.</param>
    /// <param name="options">Adapter, guard and randomness, as <c>vaultgrid-node init</c> takes them.</param>
    /// <param name="isMetered">Whether platforms are told how many keys and signatures each answer holds.</param>
    /// <param name="lamportHeight">A generation of its Lamport keys signs 8 to this power batches of nonces.</param>
    public Outcome<NodeCard> Create(
        string name,
        IReadOnlyList<string> options,
        bool isMetered = false,
        int lamportHeight = LamportPublicKey.UsualHeight
    )
    {
        var files = Settings.Directory;
        if (File.Exists(files.Card) || File.Exists(Path.Combine(files.Inner, "store.sealed")))
            return new Refusal(RefusalCode.StateConflict, $"{files.Root} holds a node already");
        if (IdentityFile.Obstacle(files.Outer) is { } obstacle)
            return obstacle;
        if (!Wired.CheckName(name).Then(_ => InnerOptions.Parse(files, options)).Is(out var parsed, out var refusal))
            return refusal;
        OwnFiles.Write(files.InnerOptions, string.Join('\n', options));
        if (parsed.Enclave.VersionGuard is { } guard)
            DurableFile.CreateDirectory(Path.GetDirectoryName(guard)!);
        if (parsed.Enclave.SealingKeyFile == files.SealingKey)
        {
            using var key = SecretBytes.Random(Aes256Gcm.KeyLength);
            OwnFiles.Write(files.SealingKey, key.Span);
        }

        if (!NodeVault.Create(Settings, isMetered, lamportHeight).Is(out var created, out refusal))
            return refusal;
        using var vault = created;
        var outer = NodeRepair.WriteOuterKey(files, vault.State);
        NodeRepair.SharedFiles(files);
        files.Interlock.TryMove(Side.None);
        var card = new NodeCard(name, vault.Identity.Public, vault.State.Lamport.PublicKey, outer, isMetered);
        vault.Log(new AuditNote("node.init") { Subject = $"{name} {card.Fingerprint}" });
        vault.State.LatestTime = vault.Now;
        vault.Commit();
        OwnFiles.Write(files.Card, card.ToText());
        return card;
    }

    /// <summary>Lets the outer part fetch work from a platform.</summary>
    public Outcome<PlatformCard> Add(PlatformCard platform) => Settings.Directory.Platforms.Add(platform);

    /// <summary>
    /// Runs cycles in this process until cancelled. The parts take turns, and nothing else separates them: not for real keys.
    /// </summary>
    public Task<Outcome<Done>> EmulateAsync(TimeSpan every, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(
            () =>
            {
                NodeRepair.BeforeSwitching(Settings);
                return new Switch(Settings.Directory.Interlock, new EmulatedDriver(Settings with { Every = every })).Run(cancellationToken);
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
}
