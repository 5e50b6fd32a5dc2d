using VaultGrid.Client.Secrets;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Prepared signatures of a key whose holders are at four sites, with and without distance between them. The client is beside site 1.
/// </summary>
internal static class SiteRows
{
    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(40);

    // Long enough for the coordinator to replace the session that a signature took, which takes round trips too.
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(250);

    // The rounds that a prepared session has left once the message is known: FROST's second, and DKLs' third and fourth.
    private static readonly (string Name, KeyKind Kind, int Rounds)[] Schemes =
    [
        ("Taproot", KeyKind.Taproot, 1),
        ("ECDSA", KeyKind.Ecdsa, 2),
    ];

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say("bringing up four sites");
        Dictionary<LocalVaultGrid, DelayLine> lines = [];
        var options = new LocalSitesOptions
        {
            OfSite = (_, each) => each with { Inside = new SiloInside(), StepTimeout = TimeSpan.FromMinutes(2) },
            AddressOf = site => new UriBuilder(site.Address) { Port = lines[site].Port }.Uri,
        };
        await using var sites = await LocalSites.PrepareAsync(options, TimeProvider.System);
        try
        {
            foreach (var site in sites.All)
                lines.Add(site, new DelayLine(site.Address.Port));
            await sites.BringUpAsync(cancellationToken);
            foreach (var (name, kind, rounds) in Schemes)
            {
                var key = await NewKeyAsync(sites, kind, cancellationToken);
                var (near, far) = await TimeAsync(effort, lines.Values, () =>
                    EcdsaGridRows.SignAsync(key, cancellationToken, kind.Algorithm()!.Value)
                );
                Add(report, $"sign {name} (4,1) across sites, prepared", rounds, near, far);
            }
        }
        finally
        {
            foreach (var line in lines.Values)
                line.Dispose();
        }
    }

    private static void Add(Report report, string name, int rounds, List<double> near, List<double> far)
    {
        var trip = RoundTrip.TotalMilliseconds;
        report.Add($"{name}, no delay, p50", "ms", Sample.Of(near));
        report.Add(
            $"{name}, {trip:0} ms apart, p50",
            "ms",
            Sample.Of(far),
            $"the same without delay, and {rounds + 1} round trips: one more than the protocol needs",
            Sample.Of(near.Select(time => time + ((rounds + 1) * trip)))
        );
        report.AddLimited(
            $"{name}, {trip:0} ms apart: waited",
            "round trips",
            Sample.Of(far.Zip(near, (with, without) => (with - without) / trip)),
            "the protocol's own round trips",
            new Sample(rounds, 0)
        );
    }

    private static async Task<IKey> NewKeyAsync(LocalSites sites, KeyKind kind, CancellationToken cancellationToken)
    {
        var made = await sites.Keys.GenerateAsync(KeyId.Parse(kind.Name()), kind, sites.Holders(faulty: 1), cancellationToken);
        var home = sites[1];
        var keys = new KeyDirectory(home.Client, home.Identity, new KnownAuthorities(home.Ceremony.Trusted()), TimeProvider.System);
        return (await keys.WithSharedKeys().OpenAsync(new KeyReference.Shared(made.Key), cancellationToken)).Value;
    }

    // Each round measures both, so that what else the machine does falls on both.
    private static async Task<(List<double> Near, List<double> Far)> TimeAsync(Effort effort, IEnumerable<DelayLine> lines, Func<Task> sign)
    {
        _ = await Callers.RunAsync(1, effort.Count(300), _ => sign());
        var (near, far) = (new List<double>(), new List<double>());
        while (far.Count < effort.Rounds)
        {
            near.Add(await MedianAsync(TimeSpan.Zero));
            far.Add(await MedianAsync(RoundTrip));
        }

        return (near, far);

        async Task<double> MedianAsync(TimeSpan roundTrip)
        {
            foreach (var line in lines)
                line.RoundTrip = roundTrip;
            var run = await Callers.RunAsync(1, calls: 15, _ => sign(), () => Task.Delay(Between));
            return Sample.Percentile(run.Milliseconds, 0.5);
        }
    }
}
