using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Hosts;

/// <summary>
/// Writes a directory with a host's configuration and the script that starts it. The command itself needs no root and changes no system.
/// </summary>
internal static class HostFiles
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Writes what the relay needs beside its key.</summary>
    public static void WriteRelay(Turn turn, string certificate, TrustedAuthorities authorities)
    {
        Put(turn, "relay.pem", certificate);
        Put(turn, "root.pem", string.Concat(authorities.Roots.Select(root => CertificateFile.ToPem(root.Der))));
        Put(turn, "authorities.pem", authorities.ToBundle().ToPem());
    }

    /// <summary>Writes the host's files. A host that goes on keeps its settings, to which people have added their own.</summary>
    public static void Write(Turn turn, GridDescription grid, bool goesOn = false)
    {
        var host = grid.Hosts.Single(each => each.Name == turn.Me!.Id);
        var directory = turn.Home[host.Name];
        var settings = new HostSettings(grid, host, directory);
        switch (grid.Deployment)
        {
            case Deployment.Rehearsal:
                PutSettings(turn, "silo.json", settings.Silo, goesOn);
                PutScript(turn, "rehearsal.sh", "run", host);
                turn.Ask($"start the enclaves and the silo: {directory}/run start");
                turn.Ask($"later, read the device keys in {directory}/node-*.log");
                break;

            case Deployment.Systemd:
                if (host.Nodes.Count > 0)
                    PutSettings(turn, "silo.json", settings.Silo, goesOn);
                if (settings.OwnRelay is { } relay)
                    PutSettings(turn, "relay.json", relay, goesOn);
                foreach (var unit in (string[])["vaultgrid-enclave@.service", "vaultgrid-silo.service", "vaultgrid-relay.service"])
                    Put(turn, unit, Resource(unit));
                PutScript(turn, "systemd.sh", "install", host);
                turn.Ask($"read {directory}/install, and run it as root");
                turn.Ask("later, read the device keys with: journalctl -u 'vaultgrid-enclave@*' --grep 'device key'");
                break;

            case Deployment.Kubernetes:
                PutValues(turn, settings.Values);
                PutScript(turn, "kubernetes.sh", "install", host);
                turn.Ask($"read {directory}/install, which says what else it needs, and run it with the path of the chart");
                turn.Ask("later, read the device keys with: kubectl -n vaultgrid-cluster-1 logs node-1-0 -c enclave, and so on");
                break;
        }

        if (turn.Stays && host.Nodes.Count > 0)
            turn.Ask($"save those lines as {directory}/{Steps.HostsWord.LogFile}");
    }

    private static string PathOf(Turn turn, string name) => turn.Home.Prepared($"{turn.Me!.Id}/{name}");

    private static void Put(Turn turn, string name, string text) => DurableFile.Write(PathOf(turn, name), text);

    private static void Put(Turn turn, string name, JsonObject json) => Put(turn, name, json.ToJsonString(Indented) + "\n");

    // A new installation's volumes are sized from the load. Those of an earlier one stay, since not every storage class can grow them.
    private static void PutValues(Turn turn, JsonObject values)
    {
        const string Name = "values.json",
            Setting = "defaultSize";
        if (!File.Exists(PathOf(turn, Name)) || File.ReadAllText(PathOf(turn, Name)).Contains(Setting, StringComparison.Ordinal))
            values["store"] = new JsonObject { [Setting] = "" };
        Put(turn, Name, values);
    }

    private static void PutSettings(Turn turn, string name, JsonObject settings, bool keepsExisting)
    {
        if (keepsExisting && File.Exists(PathOf(turn, name)))
            turn.Did($"{PathOf(turn, name)} stays as it is: correct it by hand if the nodes or the address of this host have changed");
        else
            Put(turn, name, settings);
    }

    private static void PutScript(Turn turn, string resource, string name, DescribedHost host)
    {
        var nodes = string.Join(' ', host.Nodes.Select(HostSettings.InstanceOf));
        Put(turn, name, Resource(resource).Replace("@NODES@", nodes, StringComparison.Ordinal));
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(PathOf(turn, name), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private static string Resource(string name)
    {
        using var reader = new StreamReader(typeof(HostFiles).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
