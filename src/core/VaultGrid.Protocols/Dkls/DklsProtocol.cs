using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// ECDSA by exactly f + 1 holders of a shared key, safe against f malicious ones (Dkls/SPEC.md). Two rounds need no request, and two
/// follow it. Each pair of signers needs a link (<see cref="LinkProtocol"/>), and the coordinator adds the parts
/// (<see cref="EcdsaParts"/>).
/// </summary>
public static class DklsProtocol
{
    /// <summary>The name in session headers.</summary>
    public const string Name = "dkls";

    /// <summary>The version in session headers.</summary>
    public const byte Version = 1;

    /// <summary>
    /// Opens this enclave's part with round 1. The enclave has checked that the header names this key, that every participant is the holder
    /// that <paramref name="holders"/> says, and request and approvals, where there is a request.
    /// </summary>
    /// <param name="share">This enclave's share of a key on secp256k1 or P-256; the caller keeps it until the session ends.</param>
    /// <param name="links">This enclave's links.</param>
    /// <param name="header">The session.</param>
    /// <param name="place">This enclave's place among the participants, from 0.</param>
    /// <param name="holders">The participants, in their order.</param>
    /// <param name="approved">What may be signed; null for a session that is prepared.</param>
    /// <param name="random">A cryptographic generator.</param>
    /// <returns>
    /// The first step, which is <see cref="SessionFault.Unlinked"/> where a link is missing; or a refusal, before a nonce is drawn.
    /// </returns>
    public static Outcome<SessionStep> Open(
        KeyShare share,
        LinkTable links,
        SessionHeader header,
        int place,
        IReadOnlyList<DklsHolder> holders,
        ApprovedMessage? approved,
        RandomNumberGenerator random
    )
    {
        ArgumentNullException.ThrowIfNull(share);
        ArgumentNullException.ThrowIfNull(links);
        ArgumentNullException.ThrowIfNull(header);
        ArgumentNullException.ThrowIfNull(holders);
        var key = share.Key;
        if (header.Protocol != Name || header.ProtocolVersion != Version || header.ShareVersion != key.Version)
            return new Refusal(RefusalCode.StateConflict, "the header is of another protocol, or another version of the key");
        if (key.Group != PrimeGroup.Secp256k1 && key.Group != PrimeGroup.P256)
            return new Refusal(RefusalCode.InputUnsupported, $"ECDSA takes a key on secp256k1 or P-256, not on {key.Group}");
        if (header.Subject.Approval != approved?.Approval)
            return new Refusal(RefusalCode.RequestConflict, "the session is held for another request than the one that was approved");

        // [signers]
        if (!DklsHolder.AreParticipants(holders, key.Parameters.Signers, share, header, place))
            return new Refusal(
                RefusalCode.InputMalformed,
                $"expected {key.Parameters.Signers} different holders as signers, this one among them"
            );
        if (approved is not null && SigningTarget.Of(key, approved).Refusal is { } unsignable)
            return unsignable;

        var held = new SecretScope();
        return SigningRounds.Holding(held, () => Begin(share, links, new DklsMail(header, place), holders, approved, held, random));
    }

    private static SessionStep Begin(
        KeyShare share,
        LinkTable links,
        DklsMail mail,
        IReadOnlyList<DklsHolder> holders,
        ApprovedMessage? approved,
        SecretScope held,
        RandomNumberGenerator random
    )
    {
        // A session leases its links here and never looks them up again.
        var leases = new List<Link.Lease>();
        foreach (var peer in mail.Peers)
        {
            if (links.TryLease(mail.Header, holders[peer]) is not { } lease)
                return DklsMail.Unlinked(peer);
            leases.Add(held.Own(lease));
        }

        var draws = new HedgedDraws(share, mail.Header.Hash, random);
        var signer = new Signer(share, mail.Header.Hash, [.. holders.Select(holder => holder.Index)], leases, draws, held);
        return new SigningRounds(mail, share, approved).Begin(signer, draws);
    }
}
