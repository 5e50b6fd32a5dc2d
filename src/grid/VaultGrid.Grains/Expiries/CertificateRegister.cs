using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Expiries;

/// <summary>The certificates of people, clients and relays that the grid knows of, by their keys' hashes. Immutable and pure.</summary>
/// <remarks>A step that changes nothing gives an equal register. Nodes are left out: they report their own.</remarks>
internal sealed record CertificateRegister(ImmutableDictionary<Hash256, CertificateHolder> Holders)
{
    /// <summary>Beyond so many keys, those that expire last are dropped. The routine brings them again when their end is nearer.</summary>
    public const int Limit = 4096;

    public static CertificateRegister Of(IEnumerable<StoredHolder> stored) =>
        new(stored.Select(CertificateHolder.Of).ToImmutableDictionary(holder => holder.Newest.Key.Hash));

    public ImmutableArray<StoredHolder> ToStored() => [.. Holders.Values.Select(holder => holder.ToStored())];

    public CertificateRegister Learn(IEnumerable<RoleCertificate> offered, bool areInUse, TrustedAuthorities trusted, DateTimeOffset now)
    {
        var holders = Pruned(trusted, now).Holders;
        foreach (var certificate in offered.Where(each => IsWatched(each, trusted, now)).OrderBy(each => each.NotAfter))
        {
            var holder = holders.GetValueOrDefault(certificate.Key.Hash) ?? new CertificateHolder(certificate);
            if (holder.Newest.Identity == certificate.Identity)
                holders = holders.SetItem(certificate.Key.Hash, areInUse ? holder.Seen(certificate, now) : holder.Issued(certificate));
        }

        var surplus = holders.OrderBy(pair => (pair.Value.Previous ?? pair.Value.Newest).NotAfter).Skip(Limit);
        return new CertificateRegister(holders.RemoveRange(surplus.Select(pair => pair.Key))).Pruned(trusted, now);
    }

    /// <summary>Without what is revoked, or expired long ago.</summary>
    public CertificateRegister Pruned(TrustedAuthorities trusted, DateTimeOffset now)
    {
        var holders = Holders;
        foreach (var (key, holder) in Holders)
        {
            holders = IsWatched(holder.Newest, trusted, now)
                ? holders.SetItem(key, holder.Pruned(previous => IsWatched(previous, trusted, now), now))
                : holders.Remove(key);
        }

        return new CertificateRegister(holders);
    }

    /// <summary>The certificates that were renewed since an earlier register, and whose holders must still fetch the new one.</summary>
    public IEnumerable<RoleCertificate> RenewedSince(CertificateRegister before) =>
        from pair in Holders
        where pair.Value.Previous is not null && !pair.Value.Newest.Equals(before.Holders.GetValueOrDefault(pair.Key)?.Newest)
        select pair.Value.Previous;

    private static bool IsWatched(RoleCertificate certificate, TrustedAuthorities trusted, DateTimeOffset now) =>
        certificate.Role is CertificateRole.Admin or CertificateRole.Operator or CertificateRole.Client or CertificateRole.Relay
        && now < ValidityPeriod.Of(certificate).ForgottenFrom
        && ChainVerifier.VerifyIssued(certificate, trusted).Refusal is null;
}
