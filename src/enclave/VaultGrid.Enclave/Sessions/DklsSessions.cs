using System.Security.Cryptography;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Sessions of <c>dkls</c>: ECDSA signatures of shared keys (Dkls/SPEC.md).</summary>
internal sealed class DklsSessions(LinkTable links) : ISessionProtocol
{
    /// <inheritdoc/>
    public string Name => DklsProtocol.Name;

    /// <inheritdoc/>
    public Outcome<SessionOpening> Open(
        VaultKey key,
        SessionHeader header,
        int place,
        ApprovedMessage? approved,
        RandomNumberGenerator random
    ) =>
        Shareholders.Open(key, header, (own, indices) =>
            DklsProtocol.Open(own.Share, links, header, place, Shareholders.WithDevices(key, indices), approved, random)
        );
}
