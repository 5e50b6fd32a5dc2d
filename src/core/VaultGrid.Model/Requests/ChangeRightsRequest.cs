using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks to set who may see and do what in the grid; approved by the administrators of the cluster that the rights in force name.
/// </summary>
public sealed record ChangeRightsRequest : Request
{
    internal const string Name = "change-rights";

    /// <summary>A request made here.</summary>
    public ChangeRightsRequest() { }

    [SetsRequiredMembers]
    internal ChangeRightsRequest(DocumentReader reader)
        : base(reader)
    {
        Rights = reader.Hash("rights");
        Replaces = reader.HashOrNone("replaces");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the next rights document, which travels beside the request.</summary>
    public required Hash256 Rights { get; init; }

    /// <summary>The hash of the approved document in force, or null for a grid's first.</summary>
    public required Hash256? Replaces { get; init; }

    internal override RequestRow Row => new(Document: new(DocumentKind.Rights, Rights));

    internal override void WriteMembers(CanonicalWriter writer) => writer.Add("rights", Rights).Add("replaces", Replaces);
}
