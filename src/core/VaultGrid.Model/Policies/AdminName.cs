using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>An administrator's name, approved with the policy. It is only shown, and always beside the identity.</summary>
/// <param name="Identity">The certificate's URI, such as <c>vaultgrid://admin/3</c>.</param>
/// <param name="Name">A name that passes <see cref="PersonNames.Fault"/>.</param>
public readonly record struct AdminName(string Identity, string Name)
{
    /// <summary>Reads <c>identity name</c>.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out AdminName named)
    {
        named = default;
        if (text?.Split(' ', 2) is not [var uri, var name] || PersonNames.Fault(name) is not null)
            return false;
        if (!CertificateIdentity.Parse(uri).Is(out var identity, out _) || identity.Role != CertificateRole.Admin || identity.Uri != uri)
            return false;
        named = new AdminName(uri, name);
        return true;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Identity} {Name}";
}
