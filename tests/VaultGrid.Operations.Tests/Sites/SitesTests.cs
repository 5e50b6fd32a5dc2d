using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>
/// Four sites hold (4, 1) keys under a stream of calls, and one at a time fails. `make sites` has each site fail in each way;
/// VAULTGRID_SITE_FAULTS chooses the faults (<see cref="SiteFault.Chosen"/>).
/// </summary>
[Slow]
public sealed class SitesTests(ITestOutputHelper output)
{
    // A holder without its share is a second fault, which no (4, 1) key has to bear. So the key that is repaired isn't one that is called.
    private static readonly KeyId Spare = KeyId.Parse("spare");

    private readonly List<TimeSpan> _times = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_single_site_stops_a_shared_key()
    {
        var choice = Environment.GetEnvironmentVariable("VAULTGRID_SITE_FAULTS");
        Assert.SkipWhen(choice is null && !Soak.IsOn, "'make sites' and SOAK=1 run this. Otherwise the simulator's lives fail sites.");
        var faults = SiteFault.Chosen(choice);
        await using var sites = new FaultySites();
        await sites.StartAsync(Token);
        var upkeep = new KeyUpkeep(sites, Token);
        KeyUse[] keys =
        [
            new(await upkeep.GenerateAsync("ecdsa", KeyKind.Ecdsa)),
            new(await upkeep.GenerateAsync("taproot", KeyKind.Taproot)),
            new(await upkeep.GenerateAsync("dise", KeyKind.Dise)),
        ];
        _ = await upkeep.GenerateAsync(Spare.ToString(), KeyKind.Taproot);
        await upkeep.AwaitWholeAsync();
        await AwaitServingAsync(sites, upkeep, keys, 1);

        foreach (var (place, fault) in faults.Index())
        {
            var (calls, started) = (_times.Count, Stopwatch.GetTimestamp());
            await BearAsync(sites, upkeep, keys, fault, refreshed: keys[place % keys.Length].Name);
            output.WriteLine($"{fault}: {_times.Count - calls} calls in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");
        }

        if (faults.LastOrDefault(fault => fault.Kind == FaultKind.Lying) is { } lying)
            await RemoveLyingCoordinatorAsync(sites, upkeep, keys[0], lying.Site);

        // A failed call, refresh or repair has ended the test by now.
        _times.Sort();
        var counts =
            $"sites: {faults.Count} faults, {_times.Count} calls verified, 0 failed, "
            + $"{faults.Count} refreshes and {faults.Count} repairs during faults, "
            + $"{faults.Count(fault => fault.Kind == FaultKind.Wiped)} wiped sites served again, {sites.Liar.Told} lies told; "
            + $"median call {_times[_times.Count / 2].TotalMilliseconds:0} ms, slowest {_times[^1].TotalSeconds:0.0} s";
        output.WriteLine(counts);
        await File.WriteAllLinesAsync(Path.Combine(FaultySites.Results, "counts.txt"), [counts], Token);
    }

    private static async Task AwaitServingAsync(FaultySites sites, KeyUpkeep upkeep, KeyUse[] keys, int site)
    {
        using var alone = new SiteCaller(sites, [sites.Real[site].Address]);
        foreach (var key in keys)
            await upkeep.UntilAsync($"site {site} alone serves {key.Name}", () => alone.CallAsync(key, Token));
    }

    private static Task AwaitToldAsync(FaultySites sites, KeyUpkeep upkeep, int site, string state) =>
        upkeep.UntilAsync($"the next site's status calls site {site} {state}", async () =>
        {
            var status = await sites.Real[FaultySites.From(site)[1]].Client.GetGridAsync(Token);
            var told = status.Value.Sites!.Single(other => other.Name == sites.Real[site].SiteName);
            return told.State == state ? null : new Refusal(RefusalCode.StateStale, $"it is {told.State}");
        });

    // Last, because the key has only three holders afterwards.
    private async Task RemoveLyingCoordinatorAsync(FaultySites sites, KeyUpkeep upkeep, KeyUse key, int liar)
    {
        var (started, others) = (Stopwatch.GetTimestamp(), FaultySites.From(liar)[1..]);
        var divided = sites.DivideHoldersAsync(liar);
        var spoiled = upkeep.BeginRefreshAsync(key.Name, liar);
        await divided;
        await sites.BeginAsync(new SiteFault(FaultKind.Killed, liar), Token);
        await spoiled;
        sites.BeHonest(others[0]);

        var requests = await upkeep.RemoveAsync(key.Name, liar);
        foreach (var site in others)
        {
            await upkeep.AwaitHeldAsync(key.Name, site);
            await AwaitServingAsync(sites, upkeep, [key], site);
        }

        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        output.WriteLine(
            $"site {liar} divided the holders of {key.Name}, and was removed with {requests} approved requests in {seconds:0} s"
        );
    }

    private async Task BearAsync(FaultySites sites, KeyUpkeep upkeep, KeyUse[] keys, SiteFault fault, KeyId refreshed)
    {
        var others = FaultySites.From(fault.Site)[1..];
        var (addresses, lagging) = (sites.Addresses(fault.Site, fault), others[^1]);
        sites.KeepFromCeremonies(lagging);
        await upkeep.RefreshAsync(Spare, addresses);
        Assert.NotNull(await upkeep.CheckHeldAsync(Spare, lagging));

        var stream = new CallStream(sites, fault, keys, Token);
        try
        {
            await stream.RoundAsync();
            await sites.BeginAsync(fault, Token);
            Say("began");
            sites.BeHonest(lagging);
            await upkeep.AwaitHeldAsync(Spare, lagging);
            Say($"site {lagging}'s share of {Spare} is repaired");

            // A liar's administrators approve, so that it takes part. Those of a site that is away are away too.
            await upkeep.RefreshAsync(refreshed, addresses, fault.Kind == FaultKind.Lying ? [] : others);
            Say($"{refreshed} is refreshed");
            await stream.RoundAsync();
            if (fault.Kind is FaultKind.Killed or FaultKind.Paused)
                await AwaitToldAsync(sites, upkeep, fault.Site, "unreachable");

            await sites.EndAsync(fault, Token);
            Say("ended");
            await upkeep.AwaitWholeAsync();
            await AwaitServingAsync(sites, upkeep, keys, fault.Site);
            await AwaitToldAsync(sites, upkeep, fault.Site, "reachable");
            Say("it holds its shares, and serves");
        }
        finally
        {
            await stream.DisposeAsync();
            foreach (var failure in stream.Failures)
                output.WriteLine(failure);
        }

        _times.AddRange(stream.Times);
        Assert.True(stream.Failures.Count == 0, $"{fault}: {stream.Failures.Count} of {stream.Times.Count} calls failed");

        void Say(string what) => output.WriteLine($"  {DateTime.UtcNow:HH:mm:ss.f} {fault}: {what}");
    }
}
