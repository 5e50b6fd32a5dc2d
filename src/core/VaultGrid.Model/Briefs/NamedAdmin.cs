namespace VaultGrid.Model;

/// <summary>An administrator as people see them.</summary>
/// <param name="Identity">The certificate's URI, such as <c>vaultgrid://admin/3</c>.</param>
/// <param name="Name">The name that the policy gives them; null where it gives none.</param>
public sealed record NamedAdmin(string Identity, string? Name)
{
    private const string Scheme = "vaultgrid://";

    /// <summary>Such as <c>Treasurer (admin/1)</c>, or <c>admin/1</c> without a name.</summary>
    public string Label => Name is null ? Short(Identity) : $"{Name} ({Short(Identity)})";

    /// <summary>An identity without its scheme, as plain text whoever said it.</summary>
    public static string Short(string identity)
    {
        ArgumentNullException.ThrowIfNull(identity);
        return BriefText.Line(identity.StartsWith(Scheme, StringComparison.Ordinal) ? identity[Scheme.Length..] : identity, 100);
    }

    /// <inheritdoc/>
    public override string ToString() => Label;
}
