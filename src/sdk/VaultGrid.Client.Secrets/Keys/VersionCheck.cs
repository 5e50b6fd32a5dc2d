using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Secrets;

/// <summary>Checks that a version is in force by what its holders' device keys signed; pure.</summary>
internal static class VersionCheck
{
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(10);

    public static Outcome<Done> Check(
        CertifiedVersion certified,
        IReadOnlyList<DeviceStatement> statements,
        TrustedAuthorities authorities,
        DateTimeOffset now
    )
    {
        var version = certified.Version;
        var (n, f) = (version.Holders.Count, version.Faulty);
        if (HolderSet.Of(version.Holders.Select(holder => holder.Node), f).Refusal is not null)
            return Proves("it names no holders that could share a key");

        var devices = Stated(version, statements, authorities, now);
        var quorum = HolderSet.QuorumOf(n, f);
        var voters = Voters(certified, devices, authorities, now);
        if (voters < quorum)
            return Proves($"{voters} holders voted for it, and {quorum} must have");
        if (devices.Count > f)
            return default(Done);

        // Holders that are away, or have yet to hear of a version that is just certified, contradict nothing.
        var behind = statements.Count(said =>
            ShareStatement.Parse(said.Statement.Span).Is(out var statement, out _) && statement.Certified.Version.Number < version.Number
        );
        var few = $"{devices.Count} holders state it now, and {f + 1} must; if the others are lost, restore the key";
        return devices.Count + behind == statements.Count
            ? new Refusal(RefusalCode.GridUnavailable, $"the key's version can't be verified yet: {few}")
            : Proves(few) with
            {
                Reason = ReasonKind.TooFewStatements,
            };
    }

    // Holders that say now, under a certificate that counts, that this is their version.
    private static HashSet<Hash256> Stated(
        KeyVersion version,
        IReadOnlyList<DeviceStatement> statements,
        TrustedAuthorities authorities,
        DateTimeOffset now
    )
    {
        var (devices, hash) = (new HashSet<Hash256>(), version.Hash());
        foreach (var said in statements)
        {
            if (!ShareStatement.Parse(said.Statement.Span).Is(out var statement, out _) || statement.Certified.Version.Hash() != hash)
                continue;
            if ((statement.Time - now).Duration() > Fresh || !Device(said.Certificate.Span, authorities, now).Is(out var device, out _))
                continue;
            if (device.Identity.Node != statement.Node || !device.Key.VerifiesStatement(said.Statement.Span, said.Signature.Span))
                continue;
            var key = new Hash256(device.Key.SpkiHash.Span);
            if (version.Holders.Contains(new KeyHolder(statement.Node, key)))
                devices.Add(key);
        }

        return devices;
    }

    // A vote outlives its voter's certificate: it counts by the device key, which the same device states now, or which a certificate that
    // still counts has. Up to f more may be of lost devices, revoked or expired since, or of a site whose list is overdue. They
    // stand for the faulty holders.
    private static int Voters(CertifiedVersion certified, HashSet<Hash256> stated, TrustedAuthorities authorities, DateTimeOffset now)
    {
        HashSet<byte> standing = [];
        HashSet<byte> lapsed = [];
        foreach (var vote in certified.Votes.Where(vote => IsSigned(vote, certified.Version)))
        {
            var refusal = Device(vote.Certificate.Span, authorities, now).Refusal;
            if (refusal is null || stated.Contains(certified.Version.Holders[vote.Share - 1].Device))
                standing.Add(vote.Share);
            else if (VersionVote.Lapses.Contains(refusal.Code))
                lapsed.Add(vote.Share);
        }

        return standing.Count + Math.Min(lapsed.Except(standing).Count(), certified.Version.Faulty);
    }

    private static bool IsSigned(VersionVote vote, KeyVersion version)
    {
        if (vote.Share < 1 || vote.Share > version.Holders.Count || !RoleCertificate.Parse(vote.Certificate.Span).Is(out var voter, out _))
            return false;
        var holder = version.Holders[vote.Share - 1];
        return holder.Device == voter.Key.Hash
            && voter.Identity.Node == holder.Node
            && voter.Key.VerifiesStatement(VersionVote.Statement(version), vote.Signature.Span);
    }

    private static Outcome<RoleCertificate> Device(ReadOnlySpan<byte> der, TrustedAuthorities authorities, DateTimeOffset now) =>
        RoleCertificate.Parse(der).Then(parsed => ChainVerifier.Verify(parsed, CertificateRole.Device, authorities, now));

    private static Refusal Proves(string why) =>
        new(RefusalCode.SessionMismatch, $"the grid's evidence of this version proves nothing: {why}");
}
