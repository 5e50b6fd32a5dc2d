using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>What a node's operator does at its command line. None of it touches a user's key.</summary>
internal static class Administration
{
    public static Outcome<Done> Init(NodeSettings settings, Arguments given) =>
        Hardening
            .Apply()
            .Then(_ =>
                new IsolatedNode(settings.Directory.Root).Create(
                    given["--name"] ?? new DirectoryInfo(settings.Directory.Root).Name,
                    given.Words(InnerOptions.Names),
                    isMetered: given["--meter"] is not null
                )
            )
            .Then(card =>
                Show(
                    given,
                    new()
                    {
                        ["node"] = card.Name,
                        ["fingerprint"] = card.Fingerprint.ToString(),
                        ["card"] = settings.Directory.Card,
                    }
                )
            );

    public static Outcome<Done> Add(NodeSettings settings, Arguments given) =>
        given["--platform"] is { } file
            ? OwnFiles
                .ReadCard<PlatformCard>(file)
                .Then(settings.Directory.Platforms.Add)
                .Then(card =>
                    Show(
                        given,
                        new()
                        {
                            ["platform"] = card.Name,
                            ["address"] = card.Address,
                            ["fingerprint"] = card.Fingerprint.ToString(),
                        }
                    )
                )
            : Arguments.Misuse("--platform is needed: the file platform.card of its directory");

    public static Outcome<Done> Status(NodeSettings settings, Arguments given)
    {
        using var mailbox = new Mailbox(settings.Mailbox);
        var (last, position) = (mailbox.LastResult(), settings.Directory.Interlock.Position);
        var fault = last?.Result.Fault ?? "the inner part has not run yet";
        var health = last?.Result.Health;
        var platforms = settings.Directory.Platforms.Readable((_, why) => fault = fault.Length == 0 ? why : fault);
        Show(
            given,
            new()
            {
                ["switch"] = position.Name(),
                ["lamp"] = settings.Lines.Lit?.ToString().ToLowerInvariant(),
                ["cycles"] = last?.Number ?? 0,
                ["platforms"] = string.Join(' ', platforms.Select(card => card.Name)),
                ["lamportKeys"] = last?.Result.LamportKeys is > 0 and var left ? left : null,
                ["lamportGeneration"] = health?.LamportGeneration,
                ["lastCycle"] = health is null ? null : UtcTime.Format(health.Time),
                ["clockSkewSeconds"] = (long?)health?.ClockSkew.TotalSeconds,
                ["restoredAt"] = health?.RestoredAt is { } restored ? UtcTime.Format(restored) : null,
                ["setAside"] = health?.SetAside,
                ["health"] = fault.Length == 0 ? "ok" : fault,
            }
        );
        return fault.Length == 0 ? default(Done) : new Refusal(RefusalCode.EnclaveFault, "the node is not well");
    }

    public static Outcome<Done> Restore(NodeSettings settings, Arguments given) =>
        Hardening
            .Apply()
            .Then(_ => settings.Directory.Interlock.WhileStopped(() => Restore(settings, given.Words(InnerOptions.Names))))
            .Then(skipped => Repair(settings, given, new() { ["restored"] = settings.Directory.Inner, ["lamportKeysSkipped"] = skipped }));

    public static Outcome<Done> Repair(NodeSettings settings, Arguments given) =>
        Hardening.Apply().Then(_ => Repair(settings, given, new() { ["repaired"] = settings.Directory.Root }));

    /// <summary>Restores with these options in place of the stored ones of their names, and keeps them if that works.</summary>
    public static Outcome<uint> Restore(NodeSettings settings, string[] options)
    {
        var (files, before) = (settings.Directory, settings.Directory.InnerWords);
        var kept = before.Chunk(2).Where(option => !options.Contains(option[0])).SelectMany(option => option);
        OwnFiles.Write(files.InnerOptions, string.Join('\n', kept.Concat(options)));
        var restored = files
            .ReadInnerOptions()
            .Then(parsed =>
            {
                if (parsed.Enclave.VersionGuard is { } guard)
                    DurableFile.CreateDirectory(Path.GetDirectoryName(guard)!);
                return NodeVault.Restore(settings);
            });
        if (restored.Refusal is not null)
            OwnFiles.Write(files.InnerOptions, string.Join('\n', before));
        return restored;
    }

    /// <summary>The other end of <see cref="HardwareLock"/>.</summary>
    public static Outcome<Done> Unseal(NodeSettings settings, Arguments given)
    {
        if (!Console.IsOutputRedirected)
            return Arguments.Misuse("unseal writes a key, and not to a terminal");
        var store = Hardening
            .Apply()
            .Then(_ => InnerOptions.Parse(settings.Directory, given.Words(InnerOptions.Names)))
            .Then(options => SealedFile.Open(options.Enclave with { Store = settings.Directory.Root }, hasVersions: false));
        if (!store.Is(out var opened, out var refusal))
            return refusal;
        using var file = opened;
        using var nothing = new SecretBuffer();
        if (file.IsNew)
            file.Write(nothing);

        // A key of its own, which is that of no account even where the directory is a node's.
        using var key = file.KeyOf(Hash256.Of("remote-hardware-lock", []));
        using var output = Console.OpenStandardOutput();
        output.Write(key.Span);
        return default(Done);
    }

    private static Outcome<Done> Repair(NodeSettings settings, Arguments given, JsonObject fields) =>
        NodeRepair
            .Run(settings, given["--name"] ?? new DirectoryInfo(settings.Directory.Root).Name)
            .Then(todo =>
            {
                todo.ForEach(step => NodeCommand.Say($"warning: {step}"));
                return Show(given, fields);
            });

    private static Outcome<Done> Show(Arguments given, JsonObject fields)
    {
        Console.Out.WriteLine(
            given["--json"] is null
                ? string.Join('\n', fields.Select(field => $"{field.Key, -18} {field.Value ?? "-"}"))
                : fields.ToJsonString()
        );
        return default(Done);
    }
}
