using System.Security.Cryptography;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Sessions of <c>dkls-link</c>: two holders make the link that they sign with (Dkls/SPEC.md, "Link").</summary>
internal sealed class LinkSessions(LinkTable links) : ISessionProtocol
{
    /// <inheritdoc/>
    public string Name => LinkProtocol.Name;

    /// <inheritdoc/>
    public bool Signs => false;

    /// <inheritdoc/>
    public bool Accepts(KeyKind kind) => kind.Protocol() == DklsProtocol.Name;

    /// <inheritdoc/>
    public Outcome<SessionOpening> Open(
        VaultKey key,
        SessionHeader header,
        int place,
        ApprovedMessage? approved,
        RandomNumberGenerator random
    ) =>
        Shareholders.Open(key, header, (own, indices) =>
            LinkProtocol.Open(own.Share, links, header, place, Shareholders.WithDevices(key, indices), random)
        );
}
