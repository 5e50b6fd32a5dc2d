namespace VaultGrid.Client.Device;

/// <summary>How an exported key comes back.</summary>
public sealed record ImportTerms
{
    /// <summary>Its name; by default the one that it had.</summary>
    public string? Name { get; init; }

    /// <summary>True where <see cref="Rules"/> take the place of those that it had.</summary>
    public bool ReplacesRules { get; init; }

    /// <summary>With <see cref="ReplacesRules"/>: its rules, or null for none.</summary>
    public KeyRules? Rules { get; init; }
}
