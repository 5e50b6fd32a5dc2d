using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>Asks a cluster to pin the successor of its Root CA; approved by its administrators in force.</summary>
public sealed record ChangeRootRequest : Request
{
    internal const string Name = "change-root";

    /// <summary>A request made here.</summary>
    public ChangeRootRequest() { }

    [SetsRequiredMembers]
    internal ChangeRootRequest(DocumentReader reader)
        : base(reader)
    {
        Root = reader.Hash("root");
        Number = reader.Number("number");
        Replaces = reader.Hash("replaces");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>SHA-256 of the next Root's certificate, which travels beside the request in DER.</summary>
    public required Hash256 Root { get; init; }

    /// <summary>The next Root's place among the grid's Roots: 2 for the first successor.</summary>
    public required ulong Number { get; init; }

    /// <summary>SHA-256 of the certificate of the newest Root that the cluster has pinned.</summary>
    public required Hash256 Replaces { get; init; }

    internal override RequestRow Row => new(Document: new(DocumentKind.Root, Root));

    internal override void WriteMembers(CanonicalWriter writer) => writer.Add("number", Number).Add("replaces", Replaces).Add("root", Root);
}
