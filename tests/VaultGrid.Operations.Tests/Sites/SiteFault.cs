namespace VaultGrid.Operations.Tests.Sites;

internal enum FaultKind
{
    /// <summary>Its silo and its enclave are killed.</summary>
    Killed,

    /// <summary>Both are frozen, and their connections stay open.</summary>
    Paused,

    /// <summary>Its relay lies to clients, and its enclave to every site.</summary>
    Lying,

    /// <summary>
    /// Its silo starts again without its database.
    /// </summary>
    Wiped,
}

/// <summary>What happens to one site.</summary>
internal sealed record SiteFault(FaultKind Kind, int Site)
{
    /// <summary>Reads <c>all</c>, or a list such as <c>paused:2,lying:1</c>. Without either, each site has one kind of fault.</summary>
    public static IReadOnlyList<SiteFault> Chosen(string? choice)
    {
        var kinds = Enum.GetValues<FaultKind>();
        return choice switch
        {
            null or "" => [.. kinds.Select((kind, place) => new SiteFault(kind, place + 1))],
            "all" => [.. Enumerable.Range(1, FaultySites.Count).SelectMany(site => kinds.Select(kind => new SiteFault(kind, site)))],
            _ => [.. choice.Split(',').Select(Named)],
        };
    }

    public override string ToString() => $"site {Site}, {Kind}";

    private static SiteFault Named(string text) =>
        text.Split(':') is [var name, var number]
        && Enum.TryParse<FaultKind>(name, ignoreCase: true, out var kind)
        && int.TryParse(number, out var site)
        && site is >= 1 and <= FaultySites.Count
            ? new SiteFault(kind, site)
            : throw new FormatException($"'{text}' is no fault: expected killed, paused, wiped or lying, a colon and a site's number");
}
