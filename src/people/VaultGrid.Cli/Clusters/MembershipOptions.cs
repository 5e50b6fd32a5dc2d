using System.Globalization;
using VaultGrid.Cli.Nodes;
using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Clusters;

/// <summary>How a membership record is given on the command line.</summary>
internal sealed class MembershipOptions : OptionGroup
{
    private readonly Option<string> _nodes = Inputs.Required("--nodes LIST", "Numbers of the members, such as 1,2,3");
    private readonly DeviceOption _devices = new("A new member's device key, as the member's own host shows; given once for each");
    private readonly Option<int?> _write = Inputs.Optional<int?>(
        "--write-witnesses W",
        "w: how many other members record a step before the step takes effect [default: 1; as in force if the number of members stays]"
    );
    private readonly Option<int?> _read = Inputs.Optional<int?>(
        "--read-witnesses R",
        "r: how many other members a starting node asks [default: all but one of n, at least 1; as in force if n stays]"
    );
    private readonly Option<string?> _adapters = Inputs.Optional(
        "--adapters LIST",
        "Only nodes that rest on any of these get keys, such as pkcs11,tpm, or any [default: as in force, at first any]"
    );
    private readonly Option<string?> _measurements = Inputs.Optional(
        "--measurements LIST",
        "Only nodes that run any of these programs get keys (node attest tells the measurement), or any [default: as in force]"
    );
    private readonly TeeOption _tee = new("Only nodes whose evidence meets these clauses get keys and shares [default: as in force]");
    private readonly Option<bool> _noTee = Inputs.Flag("--no-tee", "Drop the demand that is in force");
    private readonly Option<bool> _despiteEvidence = Inputs.Flag(
        "--despite-evidence",
        "Write the request although no member meets the new demand"
    );

    /// <summary>The record, with its device keys, and with the demand that was given or else the one in force.</summary>
    public async Task<MembershipRecord> WithDemandAsync(Invocation run, MembershipRecord record, TeeDemand? inForce)
    {
        if (run.Get(_noTee) && run.IsGiven(_tee.Option))
            throw CommandEndedException.Usage("give one of --tee and --no-tee");
        if ((_tee.Read(run) ?? inForce) is not { } demand)
            return record;
        if (record.Devices is null)
            throw CommandEndedException.Usage(
                "--tee needs a record that names device keys",
                "give --device, or run 'vaultgrid cluster pin'"
            );
        record = MembershipRecord.Parse((record with { Tee = run.Get(_noTee) ? TeeDemand.None : demand }).ToUtf8()).OrEnd();
        if (!run.HasGrid)
            run.Screen.Progress("warning: without a grid, nothing shows that the members meet the record's demand");
        else if (!await MemberEvidence.WarnAsync(run, record) && !run.Get(_despiteEvidence))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.NodeUnattested.Name(),
                "no member meets this demand, so no key could be copied, repaired or refreshed under it",
                "compare it with 'vaultgrid node attest', or give --despite-evidence"
            );
        return record;
    }

    /// <summary>The device keys that were given for members of a record.</summary>
    public Dictionary<NodeId, Hash256> Devices(Invocation run, MembershipRecord record) => _devices.Read(run, record.Members());

    /// <summary>The record, still without device keys. What the options don't say stays as it is in force.</summary>
    public MembershipRecord Next(Invocation run, ClusterId cluster, ulong number, Hash256? predecessor, MembershipRecord? inForce = null)
    {
        var nodes = Inputs.Items(run.Get(_nodes)).Select(Parse).Order().ToList();
        var (write, read) =
            inForce?.Nodes.Length == nodes.Count
                ? (inForce.WriteWitnesses, inForce.ReadWitnesses)
                : MembershipRecord.Witnesses(nodes.Count);
        var record = new MembershipRecord
        {
            Cluster = cluster,
            Number = number,
            Predecessor = predecessor,
            Nodes = [.. nodes],
            WriteWitnesses = run.Get(_write) ?? write,
            ReadWitnesses = run.Get(_read) ?? read,
            Adapters = run.Get(_adapters) is { } adapters ? [.. Demanded(adapters).Select(Adapter)] : inForce?.Adapters ?? [],
            Measurements = run.Get(_measurements) is { } programs
                ? [.. Demanded(programs.ToLowerInvariant()).Select(Measurement)]
                : inForce?.Measurements ?? [],
        };
        return MembershipRecord.Parse(record.ToUtf8()).OrEnd();
    }

    private static IEnumerable<string> Demanded(string list) => list == "any" ? [] : Inputs.Items(list).Order(StringComparer.Ordinal);

    private static string Adapter(string text) =>
        AuditActions.IsName(text)
            ? text
            : throw CommandEndedException.Usage($"'{text}' in --adapters is not an adapter's name, such as pkcs11 or tpm");

    private static Hash256 Measurement(string text) =>
        Hash256.TryParse(text, out var hash)
            ? hash
            : throw CommandEndedException.Usage($"'{text}' in --measurements is not a measurement: 0x and 64 lower-case hex digits");

    private static uint Parse(string text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var node) && node > 0 && text[0] != '0'
            ? node
            : throw CommandEndedException.Usage($"'{text}' in --nodes is not a node's number");
}
