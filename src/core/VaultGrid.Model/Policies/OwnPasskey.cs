using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>A passkey that counts as its administrator's own key, because the quorum trusts the host of its origin.</summary>
/// <remarks>
/// It has no certificate: the policy has its public key, and its assertions travel with the administrator's certificate. So enrolling
/// takes no CA, and revoking a person ends their passkeys too.
/// </remarks>
/// <param name="Identity">The administrator, such as <c>vaultgrid://admin/3</c>.</param>
/// <param name="Origin">The one site on which it counts, as browsers write it.</param>
/// <param name="Key">The credential's public key, P-256.</param>
public sealed record OwnPasskey(string Identity, string Origin, CertificateKey Key)
{
    /// <summary>The most that one administrator may have. A verifier tries each of them.</summary>
    public const int MaxPerAdmin = 4;

    /// <summary>Reads <c>identity origin 0xspki</c>.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out OwnPasskey? passkey)
    {
        passkey =
            text?.Split(' ') is [var identity, var origin, var hex]
            && Passkey.IsOrigin(origin)
            && Hex.TryDecode(hex, out var spki)
            && CertificateKey.Parse(spki).Is(out var key, out _)
            && !key.IsRsa
                ? new OwnPasskey(identity, origin, key)
                : null;
        return passkey is not null && passkey.ToString() == text;
    }

    /// <summary>The first 96 bits of the key's hash, for people to compare.</summary>
    public string Code => string.Join('-', Key.Fingerprint[..24].Chunk(4).Select(digits => new string(digits)));

    /// <summary>True for an assertion of this passkey, made at its origin, whose challenge is the statement.</summary>
    public bool Verifies(ReadOnlySpan<byte> statement, ReadOnlySpan<byte> assertion) =>
        PasskeyAssertion.Fault(assertion, statement, Origin, Key, isDeviceBound: false) is null;

    /// <inheritdoc/>
    public override string ToString() => $"{Identity} {Origin} {Hex.Encode(Key.Spki.Span)}";
}
