namespace VaultGrid.Grains.Grid;

/// <summary>
/// When each silo was last heard of, by the silo's name. A record of its own: silos of an older version read the other one.
/// </summary>
[GenerateSerializer, Alias("vg.grid.heard.v1")]
internal sealed record HeardState
{
    /// <summary>A silo says every hour that it is there; one that was silent for so long is none of the grid's any more.</summary>
    public static readonly TimeSpan GoneAfter = TimeSpan.FromDays(7);

    private static readonly TimeSpan FreshFor = TimeSpan.FromMinutes(30);

    // If no silo at all was heard of for so long, the grid was down or this record comes from a backup.
    private static readonly TimeSpan StaleAfter = TimeSpan.FromDays(1);

    [Id(0)]
    public ImmutableSortedDictionary<string, DateTimeOffset> Silos { get; init; } =
        ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <summary>True where a silo was heard of so lately that nothing has to be written.</summary>
    public bool IsFresh(string silo, DateTimeOffset now) => Silos.TryGetValue(silo, out var last) && now.IsWithin(FreshFor, last);

    /// <summary>
    /// After a silo was heard of. The time begins now for attached silos that were never heard of, and for all in a stale record. Otherwise
    /// the first silo after a restore would forget the others, and its nodes alone would vouch for the wallet's database.
    /// </summary>
    public HeardState With(string silo, IEnumerable<string> attached, DateTimeOffset now)
    {
        var isCurrent = Silos.Values.Any(last => now - last <= StaleAfter);
        return this with
        {
            Silos = attached.ToImmutableSortedDictionary(
                name => name,
                name => isCurrent && name != silo && Silos.TryGetValue(name, out var last) ? last : now,
                StringComparer.Ordinal
            ),
        };
    }

    /// <summary>The silos that are gone.</summary>
    public ImmutableArray<string> Gone(DateTimeOffset now) =>
        [.. Silos.Where(silo => now - silo.Value > GoneAfter).Select(silo => silo.Key)];
}
