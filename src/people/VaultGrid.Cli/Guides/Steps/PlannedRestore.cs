using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>A shared key that a guide brings back from its backup.</summary>
/// <param name="Name">The key's name.</param>
/// <param name="Key">Its hash.</param>
/// <param name="Holders">Who is to hold it.</param>
/// <param name="Devices">Their device keys.</param>
internal sealed record PlannedRestore(KeyId Name, Hash256 Key, HolderSet Holders, NamedDevices Devices)
{
    private const string Action = "restore-shared-key";

    public string Line => $"{Action} {Name} {Key} {Holders.Faulty} {string.Join(' ', Places)}";

    private IEnumerable<string> Places => Holders.Nodes.Zip(Devices.Keys, (node, device) => $"{node}={device}");

    public static PlannedRestore? Read(string[] words)
    {
        if (words is not [Action, var named, var hash, var faulty, .. var places])
            return null;

        var (nodes, devices) = (new List<NodeId>(), new List<Hash256>());
        foreach (var place in places)
        {
            if (
                place.Split('=') is not [var left, var right]
                || !NodeId.TryParse(left, out var node)
                || !Hash256.TryParse(right, out var device)
            )
                return null;
            nodes.Add(node);
            devices.Add(device);
        }

        return
            KeyId.TryParse(named, out var name)
            && Hash256.TryParse(hash, out var key)
            && byte.TryParse(faulty, out var f)
            && HolderSet.Of(nodes, f).Is(out var holders, out _)
            ? new(name, key, holders, NamedDevices.Of(devices))
            : null;
    }

    /// <summary>An administrator's check that shares go only to devices which their hosts have shown.</summary>
    public void VerifyAsAdmin(Turn turn)
    {
        foreach (var (node, device) in Holders.Nodes.Zip(Devices.Keys))
            turn.Heard.DeviceKey(node, device);
    }

    /// <param name="turn">The run.</param>
    /// <param name="admins">The administrators' policy in force.</param>
    /// <param name="backup">The operator's backup of the key; asked for only when the request is written.</param>
    public Motion MotionOf(Turn turn, KeyPolicy? admins, Func<SharedBackup> backup) =>
        new(
            $"restore-{Name}-{Key.ToString()[2..10]}",
            $"the restore of '{Name}' from its backup",
            () =>
                [
                    .. (string[])["key", "restore", .. backup().Shares.Select(share => share.Path)],
                    .. (string[])["--holders", string.Join(',', Holders.Nodes), "--faulty", $"{Holders.Faulty}"],
                    .. Places.SelectMany(place => new[] { "--device", place }),
                    .. (string[])["--admins", FolderPolicy.In(turn.Folder)[^1].Path],
                    .. turn.Run.Get(turn.Options.Witness) is { } witness ? ["--witness", $"{witness}"] : Array.Empty<string>(),
                    .. turn.Run.Get(turn.Options.Unproven) is { } unproven ? ["--unproven", $"{unproven}"] : Array.Empty<string>(),
                    .. turn.Run.Get(turn.Options.Opened).SelectMany(path => new[] { "--opened", path }),
                ],
            file =>
                file.Request.Request is RestoreSharedKeyRequest restore
                && restore.Policy == admins!.Hash()
                && new PlannedRestore(restore.KeyId, restore.Key, restore.Holders, restore.Devices) == this
        )
        {
            IsUsable = file => RestoreFile.Of(file, "the request")!.IsCurrent(turn.Run.Now),
        };
}
