namespace VaultGrid.Model;

/// <summary>One thing in which a document differs from the one that it replaces.</summary>
/// <param name="Kind"><see cref="Added"/>, <see cref="Removed"/>, <see cref="Changed"/> or <see cref="Loosened"/>.</param>
/// <param name="Label">What it is about, such as <c>rule</c>.</param>
/// <param name="Value">The entry; for a change, <c>from OLD to NEW</c>.</param>
public sealed record Difference(string Kind, string Label, string Value)
{
    /// <summary>The entry is in the new document alone.</summary>
    public const string Added = "added";

    /// <summary>The entry is in the old document alone.</summary>
    public const string Removed = "removed";

    /// <summary>Both have it, with different values.</summary>
    public const string Changed = "changed";

    /// <summary>No entry, but what other differences allow that was not allowed before.</summary>
    public const string Loosened = "loosened";

    /// <inheritdoc/>
    public override string ToString() => $"{Kind} {Label}: {Value}";
}
