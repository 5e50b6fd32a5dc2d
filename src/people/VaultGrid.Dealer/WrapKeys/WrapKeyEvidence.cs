using System.Text;

namespace VaultGrid.Dealing;

/// <summary>The attestation that comes to a dealer with a wrap key (docs/security/tees.md, "Dealers and backups").</summary>
public static class WrapKeyEvidence
{
    /// <summary>How far its time may be from the dealer's: a wrap key is carried to another machine by hand.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromDays(1);

    /// <summary>The nonce that it is asked for with.</summary>
    /// <param name="challenge">A text that the dealer chose; empty if it chose none.</param>
    public static byte[] Nonce(string challenge) => Hash256.Of("dealer-challenge", Encoding.UTF8.GetBytes(challenge)).ToArray();

    /// <summary>
    /// Checks that the wrap key's device signed it, lately and for this dealer. Its evidence is still to be judged by a demand.
    /// </summary>
    /// <param name="signed">What came with the wrap key; null if nothing did.</param>
    /// <param name="wrapKey">The wrap key.</param>
    /// <param name="challenge">As for <see cref="Nonce"/>.</param>
    /// <param name="now">The dealer's time.</param>
    /// <returns>The attestation, or <c>node.unattested</c>.</returns>
    public static Outcome<Attestation> Verify(SignedStatement? signed, VerifiedWrapKey wrapKey, string challenge, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(wrapKey);
        if (signed is null)
            return Unattested("has no attestation");
        if (!Attestation.Verify(signed.Statement.Span, signed.Signature.Span, wrapKey.Device).Is(out var said, out var refusal))
            return refusal;
        if (!PublicBytes.Equal(said.Nonce.Span, Nonce(challenge)))
            return Unattested("was attested for another challenge");
        return (now - said.Time).Duration() <= Life ? said : Unattested($"was attested at {said.Time:u}, over a day from now");

        Refusal Unattested(string why) =>
            new(RefusalCode.NodeUnattested, $"the wrap key of node {wrapKey.Statement.Node} {why}: fetch it again");
    }
}
