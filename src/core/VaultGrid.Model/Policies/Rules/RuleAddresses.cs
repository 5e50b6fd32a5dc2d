using System.Collections.Immutable;

namespace VaultGrid.Model.Rules;

/// <summary>The addresses and sites behind one <c>to</c> or <c>at</c>, with their lists looked up.</summary>
internal sealed class RuleAddresses(ImmutableArray<string> names, RuleLookups lookups)
{
    private readonly HashSet<string> _listed = lookups.Addresses(names.Remove(RuleNames.Self));
    private readonly bool _namesSelf = names.Contains(RuleNames.Self);

    /// <summary>Says whether an address is among them. <see cref="RuleNames.Self"/> may stand on either side.</summary>
    public Fit Has(string address, RuleCase judged)
    {
        if (IsListed(address))
            return Fit.Yes;
        if (address == RuleNames.Self)
            return Fits.Of(_namesSelf || (judged.Self is { } own && IsListed(own)));
        if (!_namesSelf)
            return Fit.No;
        return judged.Self is { } account ? Fits.Of(RuleNames.KeyOf(account) == RuleNames.KeyOf(address)) : Fit.Unknown;
    }

    /// <summary>Says whether a site is among them.</summary>
    /// <param name="site">The domain of a sign-in.</param>
    /// <param name="onAnyPort">True where a domain without a port stands for all its ports.</param>
    public bool HasSite(string site, bool onAnyPort) =>
        RuleSite.Is(site) && (_listed.Contains(site) || (onAnyPort && _listed.Contains(RuleSite.HostOf(site))));

    private bool IsListed(string address) => _listed.Contains(RuleNames.MatchKeyOf(address));
}
