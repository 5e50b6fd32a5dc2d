namespace VaultGrid.LocalGrid;

/// <summary>A grid's place among <see cref="LocalSites"/>.</summary>
/// <param name="Number">The site's number, from 1, and its cluster's.</param>
/// <param name="Count">How many sites there are.</param>
/// <param name="First">The ceremony of site 1, which has the CAs; null for site 1 itself.</param>
internal sealed record SitePlace(int Number, int Count, LocalCeremony? First)
{
    public const string Prefix = "site-";

    /// <summary>The name of the site, of its directory and of its relay.</summary>
    public string Name => NameOf(Number);

    public static string NameOf(int number) => $"{Prefix}{number}";

    /// <summary>The number in an administrator's certificate: 23 for the third of site 2.</summary>
    public uint Admin(uint place) => (10 * (uint)Number) + place;
}
