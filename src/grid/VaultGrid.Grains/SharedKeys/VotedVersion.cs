using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Whether a version that a member tells of bears its holders' votes: a member that lies must not make the grid forget the true one, nor
/// keep one that no enclave believes. Pure.
/// </summary>
internal static class VotedVersion
{
    /// <summary>How many votes put a version in force.</summary>
    public static int QuorumOf(KeyVersion version) => DealerChoice.QuorumOf(version.Holders.Count, version.Faulty);

    /// <summary>The version with those of its votes that count, which are those that enclaves and users count.</summary>
    /// <param name="told">The version with its votes, as it was told.</param>
    /// <param name="holders">Who must hold it.</param>
    /// <param name="quorum">How many must have voted.</param>
    /// <param name="trusted">The authorities; null where none were published, and certificates are believed.</param>
    /// <param name="certificates">Certificates that were seen before.</param>
    /// <param name="now">The time.</param>
    /// <returns>The version; null where its holders are others, or fewer votes count.</returns>
    public static CertifiedVersion? Of(
        CertifiedVersion told,
        IReadOnlyList<KeyHolder> holders,
        int quorum,
        TrustedAuthorities? trusted,
        CertificateCache certificates,
        DateTimeOffset now
    )
    {
        // A vote doesn't name its share, so a holder that is listed twice would vote twice.
        if (!told.Version.Holders.SequenceEqual(holders) || holders.Distinct().Count() < holders.Count)
            return null;
        var statement = VersionVote.Statement(told.Version);
        var latest = trusted is not null && now < trusted.HighestSignedTime ? trusted.HighestSignedTime : now;
        var signed = told.Votes.Where(vote => IsOf(vote, holders, statement, certificates)).ToLookup(Verdict);
        VersionVote[] standing = [.. signed[null].DistinctBy(vote => vote.Share)];

        // Enclaves and users need the votes of lost holders too, and of those whose site's lists are late. They count up to f of them.
        var lapsed = VersionVote.Lapses.SelectMany(code => signed[code]);
        VersionVote[] votes = [.. standing.Concat(lapsed).DistinctBy(vote => vote.Share).OrderBy(vote => vote.Share)];
        var faulty = told.Version.Faulty;
        return standing.Length > faulty && Math.Min(votes.Length, standing.Length + faulty) >= quorum ? told with { Votes = votes } : null;

        RefusalCode? Verdict(VersionVote vote) =>
            trusted is null
                ? null
                : ChainVerifier
                    .Verify(certificates.Parse(vote.Certificate.Span).Value, CertificateRole.Device, trusted, latest)
                    .Refusal?.Code;
    }

    private static bool IsOf(VersionVote vote, IReadOnlyList<KeyHolder> holders, byte[] statement, CertificateCache certificates)
    {
        if (vote.Share < 1 || vote.Share > holders.Count || !certificates.Parse(vote.Certificate.Span).Is(out var voter, out _))
            return false;
        var holder = holders[vote.Share - 1];
        return voter.Identity.Node == holder.Node
            && new Hash256(voter.Key.SpkiHash.Span) == holder.Device
            && voter.Key.VerifiesStatement(statement, vote.Signature.Span);
    }
}
