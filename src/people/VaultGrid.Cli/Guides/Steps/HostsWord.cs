using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// A host tells one fingerprint for all device keys in its enclaves' logs. It also signs that for an officer who has compared the host's
/// key in the same sitting. Administrators always hear the host itself: they rely on the officer for no device key.
/// </summary>
internal sealed class HostsWord(Turn turn, GridDescription grid, Founding founding, NewNodes nodes)
{
    /// <summary>In a host's directory: the lines of its enclaves' logs.</summary>
    public const string LogFile = "device-keys.txt";

    /// <summary>Says the fingerprint. It comes from the host's own file, never from the folder.</summary>
    public static void Remind(Turn turn, GridDescription grid)
    {
        if (OwnHost(turn, grid) is { } host && Logged(turn, host) is { } fingerprint)
            turn.Result("nodes", $"fingerprint of {NameOf(host)}", fingerprint);
    }

    /// <summary>The step in which hosts get their files, due for them once more when they have saved their enclaves' lines.</summary>
    public Step After(Step files)
    {
        if (OwnHost(turn, grid) is not { } host || !nodes.AreProvisioned || Logged(turn, host) is not { } logged)
            return files;
        return files with { IsDoneBy = who => files.IsDoneBy(who) && (who != turn.Me || HasSpoken(host)), DoAsync = DoAsync };

        async Task DoAsync()
        {
            if (!files.IsDoneBy(turn.Me!))
                await files.DoAsync();
            Speak(host, logged);
        }
    }

    /// <summary>Ends the command unless the node's host shows the folder's device keys. False before its turn.</summary>
    public bool Compare(NodeId node, Hash256 device)
    {
        if (!nodes.Has(new(node, device)))
            return false;
        var host = grid.Hosts.Single(each => each.Nodes.Contains(node));
        if (!HasSpoken(host))
        {
            if (turn.Stays && turn.Me == Participant.Officer)
                throw new StepWaitsException($"{WhoIs(host)} has yet to read its device keys; to type them, run this without --stay");
            return false;
        }

        if (!IsSignedByComparedKey(host))
            turn.Heard.Fingerprint(NameOf(host), InFolder(host), WhoIs(host));
        return true;
    }

    private static Participant WhoIs(DescribedHost host) => Participant.Host(host.Name);

    private static string NameOf(DescribedHost host) => $"the nodes of {WhoIs(host)}";

    private static string MarkOf(DescribedHost host) => $"{WhoIs(host).Stem}.nodes";

    private static DescribedHost? OwnHost(Turn turn, GridDescription grid) =>
        grid.Hosts.FirstOrDefault(host => WhoIs(host) == turn.Me && host.Nodes.Count > 0);

    private static string FingerprintOf(DescribedHost host, Func<NodeId, Hash256?> deviceOf) =>
        Comparison.FingerprintOf(host.Nodes.Select(node => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes($"{node} {deviceOf(node)}")));

    // Null until the file has all nodes.
    private static string? Logged(Turn turn, DescribedHost host)
    {
        var lines = SharedFolder.Sound(turn.Home[$"{host.Name}/{LogFile}"], path => InputFile.Text(path)) ?? "";
        var devices = host.Nodes.ToDictionary(node => node, node => Comparison.DeviceKeyIn(lines, node));
        return devices.ContainsValue(null) ? null : FingerprintOf(host, node => devices[node]);
    }

    private string InFolder(DescribedHost host) => FingerprintOf(host, node => nodes.RequestOf(node).Key.Hash);

    // Not the fingerprint itself, which somebody would copy from there.
    private string StateOf(DescribedHost host) => Hash256.Sha256(Encoding.UTF8.GetBytes(InFolder(host))).ToString();

    private bool HasSpoken(DescribedHost host) => turn.Folder.IsMarked(MarkOf(host), StateOf(host));

    private byte[] StatementOf(DescribedHost host) =>
        Encoding.UTF8.GetBytes($"{NameOf(host)} in {founding.Charter.Fingerprint}: {InFolder(host)}");

    private void Speak(DescribedHost host, string logged)
    {
        turn.Heard.Grid(founding.Charter);
        if (logged != InFolder(host))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.GridUnverified.Name(),
                $"the folder has other device keys than {host.Name}/{LogFile}",
                "save the enclaves' lines again; if they are the same, somebody has changed the folder or poses as a node: stop"
            );
        DurableFile.Write(turn.Folder[$"{MarkOf(host)}.signature"], Hex.Encode(OwnKeys.SignAsHost(turn, StatementOf(host))));
        turn.Folder.Mark(MarkOf(host), StateOf(host));
        turn.Ask("tell the officer and the administrators the fingerprint of your nodes");
    }

    private bool IsSignedByComparedKey(DescribedHost host)
    {
        var who = WhoIs(host);
        return grid.RelayKeys.FirstOrDefault(relay => relay.Who == who) is { } holder
            && turn.Folder.PublicKey(who) is { } relayKey
            && turn.Folder.RecoveryKey(who) is { } hostKey
            && turn.Heard.HasMatched(who.Name, OwnKeys.FingerprintOf(holder, relayKey, hostKey))
            && Founding.HasVouched(turn, founding.Charter)
            && Hex.TryDecode(turn.Folder.Word($"{MarkOf(host)}.signature") ?? "", out var signature)
            && hostKey.VerifiesStatement(StatementOf(host), signature);
    }
}
