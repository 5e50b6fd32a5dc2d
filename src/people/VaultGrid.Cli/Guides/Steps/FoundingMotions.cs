using System.Globalization;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The requests that found a grid, whether it is new or rebuilt.</summary>
internal sealed class FoundingMotions(Turn turn, GridDescription grid, Founding founding, NewNodes nodes)
{
    /// <summary>The option that names the administrators' policy in force.</summary>
    public string[] Admins => ["--admins", FolderPolicy.In(turn.Folder)[^1].Path];

    /// <summary>Each cluster's first members, by their device keys.</summary>
    public IEnumerable<Motion> Members => grid.Nodes.GroupBy(node => node.Cluster).Select(cluster => MembersOf(cluster.Key, [.. cluster]));

    public Motion Rights =>
        new(
            "rights",
            "the rights of the grid's clients",
            () => ["rights", "change", turn.Folder.Rights, .. Admins],
            file =>
                file.Request.Request is ChangeRightsRequest change
                && IsUnderAdmins(change)
                && GridRights.Parse(file.Document).OrEnd().Lines.SequenceEqual(founding.Charter.Rights?.Lines ?? [])
        );

    public bool IsUnderAdmins(Request request) => request.Policy == founding.Charter.Admins.Hash();

    private Motion MembersOf(ClusterId cluster, NodeId[] members)
    {
        var numbers = string.Join(',', members.Select(node => node.Index.ToString(CultureInfo.InvariantCulture)));
        var devices = members.SelectMany(node => new[] { "--device", $"{node}={nodes.RequestOf(node).Key.Hash}" });
        return new Motion(
            $"members-{cluster}",
            $"the members of cluster {cluster}",
            () => ["cluster", "create", $"{cluster}", "--nodes", numbers, .. devices, .. Admins],
            file => file.Request.Request is ChangeMembershipRequest change && IsUnderAdmins(change) && change.Membership == Record().Hash()
        );

        MembershipRecord Record() =>
            new()
            {
                Cluster = cluster,
                Number = 1,
                Predecessor = null,
                Nodes = [.. members.Select(node => node.Index)],
                Devices = NamedDevices.Of(members.Select(node => nodes.RequestOf(node).Key.Hash)),
                WriteWitnesses = MembershipRecord.Witnesses(members.Length).Write,
                ReadWitnesses = MembershipRecord.Witnesses(members.Length).Read,
            };
    }
}
