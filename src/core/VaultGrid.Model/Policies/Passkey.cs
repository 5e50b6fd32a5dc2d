using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace VaultGrid.Model;

/// <summary>A WebAuthn credential as a policy lists it: a passkey or a security key.</summary>
/// <param name="Holder">The administrator whom it speaks for, with the hash of the credential's public key.</param>
/// <param name="Origin">The one site on which it approves, as browsers write it: <c>https://vault.example:8443</c>.</param>
public sealed record Passkey(PolicyAdmin Holder, string Origin)
{
    private const int OriginLimit = 128;

    /// <summary>True for an origin in its one spelling at which browsers offer WebAuthn: a host's name over HTTPS, or localhost.</summary>
    public static bool IsOrigin([NotNullWhen(true)] string? text) =>
        text is { Length: <= OriginLimit }
        && Ascii.IsValid(text)
        && Uri.TryCreate(text, UriKind.Absolute, out var uri)
        && uri is { HostNameType: UriHostNameType.Dns } and ({ Scheme: "https" } or { Scheme: "http", Host: "localhost" })
        && text == $"{uri.Scheme}://{uri.Authority}";

    /// <summary>Reads <c>identity 0xhash origin</c>.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out Passkey? passkey)
    {
        passkey =
            text?.Split(' ') is [var identity, var key, var origin]
            && PolicyAdmin.TryParse($"{identity} {key}", out var holder)
            && IsOrigin(origin)
                ? new Passkey(holder, origin)
                : null;
        return passkey is not null;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Holder} {Origin}";
}
