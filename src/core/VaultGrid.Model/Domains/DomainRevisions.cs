namespace VaultGrid.Model;

/// <summary>What a later revision of a Domain takes from the earlier ones: they go on decrypting, and encrypt nothing. Pure.</summary>
public static class DomainRevisions
{
    /// <summary>
    /// The oldest master key that a revision lets encrypt or sign: the newest of a symmetric Domain, and else its oldest pair.
    /// </summary>
    public static uint Floor(DomainKeys keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        return keys.Current.Kind == MasterKeyKind.Aes256 ? keys.Current.Version : keys.Masters[0].Version;
    }

    /// <summary>Checks that a use encrypts or signs with no master key below a later revision's floor; <c>state.conflict</c>.</summary>
    /// <param name="use">What is asked.</param>
    /// <param name="named">The revision that it names.</param>
    /// <param name="floor">The highest <see cref="Floor"/> that is known of the Domain.</param>
    public static Outcome<Done> CheckUse(DomainParameters use, DomainKeys named, uint floor)
    {
        ArgumentNullException.ThrowIfNull(named);
        uint? asked = use switch
        {
            DomainParameters.Encrypt => 0,
            DomainParameters.Sign sign => sign.Master,
            DomainParameters.SignPkcs1 sign => sign.Master,
            _ => null,
        };
        var version = asked == 0 ? named.Current.Version : asked;
        if (version is null || version >= floor)
            return default(Done);
        return new Refusal(
            RefusalCode.StateConflict,
            use is DomainParameters.Encrypt
                ? $"master key {floor} of Domain {named.Id} has replaced master key {version}: encrypt with the newest revision, "
                    + "and hand that to the grid ('vaultgrid key restore') if the grid has lost it"
                : $"Domain {named.Id} has dropped master key {version}, which signs no more"
        );
    }

    /// <summary>True where rotations can lead from one revision to the other. It is no proof that they did.</summary>
    public static bool MayFollow(DomainKeys before, DomainKeys later)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(later);
        return (later.Id, later.First, later.Owner, later.Current.Kind) == (before.Id, before.First, before.Owner, before.Current.Kind)
            && later.Revision > before.Revision
            && later.Current.Version >= before.Current.Version
            && DomainRules.KeepsOrigin(before, later);
    }
}
