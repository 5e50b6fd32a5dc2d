namespace VaultGrid.Node;

/// <summary>Makes anew the files around the store that are missing or damaged. The switch is stopped meanwhile.</summary>
internal static class NodeRepair
{
    /// <summary>Before the first cycle. It needs no key.</summary>
    public static void BeforeSwitching(NodeSettings settings)
    {
        DurableFile.CreateDirectory(settings.Directory.Shared);

        // Where a part or another switch still runs, nothing was put back.
        _ = settings.Directory.Interlock.WhileStopped<Done>(() =>
        {
            SharedFiles(settings.Directory);

            // Work from before a stop may be a snapshot's, with the platforms' marks of that time. They offer it anew.
            using var mailbox = new Mailbox(settings.Mailbox);
            if (mailbox.Work.Read() is var (number, _) && mailbox.LastResult()?.Number != number)
                mailbox.Work.Write(number, CycleWork.None.ToBytes());
            return default(Done);
        });
    }

    /// <summary>Mailbox and lamps. A slot or journal whose bytes are damaged reads as empty, and needs no repair.</summary>
    public static void SharedFiles(NodeDirectory files)
    {
        if (new FileInfo(files.Mailbox) is not { Exists: true, Length: 2 * Mailbox.SlotSize })
            OwnFiles.Write(files.Mailbox, new byte[2 * Mailbox.SlotSize]);
        foreach (var lamp in Enum.GetValues<Lamp>().Select(lamp => Path.Combine(files.Shared, Lines.NameOf(lamp))))
        {
            if (!File.Exists(lamp))
                OwnFiles.Write(lamp, "0\n");
        }
    }

    /// <summary>All of them, from the store; what is left for the operator to do.</summary>
    /// <param name="settings">The node's.</param>
    /// <param name="name">For the card, if that is lost.</param>
    public static Outcome<List<string>> Run(NodeSettings settings, string name) =>
        settings.Directory.Interlock.WhileStopped(() =>
            NodeVault
                .Open(settings)
                .Then(vault =>
                {
                    using (vault)
                        return Run(settings.Directory, vault, name);
                })
        );

    /// <summary>Writes the outer part's key, which follows from the node's seed.</summary>
    public static PublicIdentity WriteOuterKey(NodeDirectory files, NodeState state)
    {
        using var seed = OuterSeed(state);
        using var identity = new SecretIdentity(seed);
        OwnFiles.Write(files.OuterKey, seed.Span);
        return identity.Public;
    }

    private static Outcome<List<string>> Run(NodeDirectory files, NodeVault vault, string name)
    {
        var todo = vault
            .Accounts.Unreadable()
            .ConvertAll(account =>
                $"the file of the account {account} does not open: bring it back from a mirror, or restore another backup"
            );
        SharedFiles(files);
        files.Platforms.Readable(
            (path, why) =>
            {
                SetAside.Move(path, why);
                todo.Add($"add the card of the platform '{Path.GetFileNameWithoutExtension(path)}' again");
            }
        );

        var known = File.Exists(files.Card) && OwnFiles.ReadCard<NodeCard>(files.Card).Is(out var read, out _) ? read : null;
        if (known is null && Wired.CheckName(name).Refusal is { } unfit)
            return unfit with { Detail = $"the new card needs a --name: {unfit.Detail}" };
        var card = new NodeCard(
            known?.Name ?? name,
            vault.Identity.Public,
            vault.State.Lamport.PublicKey,
            OuterKey(files, vault, known?.Outer),
            vault.State.IsMetered
        );
        if (card == known)
            return todo;
        if (File.Exists(files.Card))
            SetAside.Move(files.Card, "it does not fit the node's keys");
        OwnFiles.Write(files.Card, card.ToText());
        if (known is not null || !vault.State.HasDerivedOuterKey)
            todo.Add("node.card is new: platforms that don't know this node any more replace theirs; devices keep theirs");
        return todo;
    }

    private static SecretBytes OuterSeed(NodeState state) =>
        HkdfSha256.Derive(state.Seed, [], "VaultGrid/v1/remote-outer\0"u8, SecretIdentity.SeedLength);

    // 0.2.0 drew the key at random: there only the card tells whether it is whole.
    private static PublicIdentity OuterKey(NodeDirectory files, NodeVault vault, PublicIdentity? pinned)
    {
        using var seed = OuterSeed(vault.State);
        using var derived = new SecretIdentity(seed);
        using var found = File.Exists(files.OuterKey) && IdentityFile.Open(files.Outer, null).Is(out var opened, out _) ? opened : null;
        var expected = vault.State.HasDerivedOuterKey ? derived.Public : pinned ?? found?.Public;

        // On a node of two boards, outer/ is on the other one.
        if (expected is not null && (found?.Public == expected || (expected != derived.Public && !Directory.Exists(files.Outer))))
            return expected;
        if (File.Exists(files.OuterKey))
            SetAside.Move(files.OuterKey, "it is not the key on the node's card");
        return WriteOuterKey(files, vault.State);
    }
}
