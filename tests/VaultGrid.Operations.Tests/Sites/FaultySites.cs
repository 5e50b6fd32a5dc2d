using VaultGrid.Model.Wire;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>Four grids of processes, and the means to make each fail. Their logs are left in <c>artifacts/sites</c>.</summary>
internal sealed class FaultySites : IAsyncDisposable
{
    public const int Count = 4;

    private readonly LyingSilo[] _silos = [.. Enumerable.Range(0, Count).Select(_ => new LyingSilo())];
    private readonly List<LyingRelay> _relays = [];
    private LocalSites? _real;

    public static string Results => Directory.CreateDirectory(Repository.PathOf("artifacts", "sites")).FullName;

    public LocalSites Real => _real ?? throw new InvalidOperationException("The sites have not been started.");

    public SiteLiar Liar { get; } = new();

    /// <summary>All sites' numbers, beginning with one.</summary>
    public static int[] From(int site) => [.. Enumerable.Range(site - 1, Count).Select(place => (place % Count) + 1)];

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var options = new LocalSitesOptions
        {
            Sites = Count,
            Each = new LocalGridOptions
            {
                Nodes = 1,
                StepTimeout = TimeSpan.FromMinutes(3),
                Settings = new Dictionary<string, string>
                {
                    ["VaultGrid:Grains:SharedKeys:TendEvery"] = "00:00:02",
                    ["VaultGrid:Grains:Sites:WithdrawAfter"] = "00:00:10",
                },
            },
            OfSite = (number, each) => each with { Between = _silos[number - 1].Intercept },
        };
        _real = await LocalSites.BringUpAsync(options, TimeProvider.System, cancellationToken);
        _relays.AddRange(Real.All.Select(site => new LyingRelay(site)));
        await Task.WhenAll(_relays.Select(relay => relay.StartAsync()));
    }

    /// <summary>The addresses that a client is given while a fault lasts, its home site first.</summary>
    public Uri[] Addresses(int home, SiteFault fault) =>
        [.. From(home).Select(site => fault == new SiteFault(FaultKind.Lying, site) ? _relays[site - 1].Address : Real[site].Address)];

    /// <summary>A new client, which knows nothing yet of how the sites are.</summary>
    public VaultGridClient Connect(Uri[] addresses) =>
        VaultGridClient
            .Create(
                new VaultGridClientOptions { Address = addresses[0], OtherSites = addresses[1..] },
                Real[1].Identity,
                new KnownAuthorities(Real[1].Ceremony.Trusted()),
                TimeProvider.System
            )
            .Value;

    public async Task BeginAsync(SiteFault fault, CancellationToken cancellationToken)
    {
        var site = Real[fault.Site];
        switch (fault.Kind)
        {
            case FaultKind.Killed:
                await Task.WhenAll(site.Silo.KillAsync(), site.Nodes[0].Process.KillAsync());
                break;
            case FaultKind.Paused:
                site.Silo.Pause();
                site.Nodes[0].Process.Pause();
                break;
            case FaultKind.Wiped:
                await Real.WipeDatabaseAsync(fault.Site);
                await site.StartSiloAsync(cancellationToken);
                break;
            case FaultKind.Lying:
                Liar.Seize(_relays[fault.Site - 1]);
                Liar.Seize(_silos[fault.Site - 1]);
                break;
        }
    }

    /// <summary>Does what the site's operators would do, and no more.</summary>
    public async Task EndAsync(SiteFault fault, CancellationToken cancellationToken)
    {
        var site = Real[fault.Site];
        switch (fault.Kind)
        {
            case FaultKind.Killed:
                await Task.WhenAll(site.RestartAsync(site.Nodes[0].Id, cancellationToken), site.StartSiloAsync(cancellationToken));
                break;
            case FaultKind.Paused:
                site.Nodes[0].Process.Resume();
                site.Silo.Resume();
                break;
            case FaultKind.Wiped:
                Assert.Null((await site.Client.PublishAuthoritiesAsync(site.Ceremony.Bundle(), cancellationToken)).Refusal);
                break;
            case FaultKind.Lying:
                Assert.Contains(_relays[fault.Site - 1].Seen, seen => seen.Answer.IsSuccess);
                BeHonest(fault.Site);
                break;
        }
    }

    /// <summary>Keeps a site's holder out of ceremonies, until <see cref="BeHonest"/>.</summary>
    public void KeepFromCeremonies(int site) => _silos[site - 1].Withhold(Real[site].Nodes[0].Id, EnclaveCallKind.OpenCeremony);

    /// <summary>
    /// Lets a site that coordinates the next ceremony divide the holders. It halts one other holder, and keeps its own holder's vote back:
    /// the remaining two are then bound to a version that they can't certify.
    /// </summary>
    /// <returns>Done when both have voted. The liar's enclave says nothing more.</returns>
    public Task DivideHoldersAsync(int liar)
    {
        var (halted, voters) = (From(liar)[1], From(liar)[2..]);
        _silos[halted - 1]
            .On(null, EnclaveCallKind.OpenCeremony, async call =>
            {
                var halt = new SettleCeremonyCall(Read(call.Body, OpenCeremonyCall.Read), []);
                Assert.Null((await _silos[halted - 1].Enclave(call.Node).AskAsync(halt, CancellationToken.None)).Refusal);
                return await _silos[halted - 1].PassAsync(call);
            });
        _silos[liar - 1]
            .On(null, EnclaveCallKind.StepCeremony, async call =>
                await _silos[liar - 1].PassAsync(call) is var answer && !HasVoted(liar)
                    ? answer
                    : new Refusal(RefusalCode.EnclaveDetached, "withheld")
            );
        foreach (var silo in _silos)
            silo.Forget();
        return Wait.UntilAsync(
            "two holders have voted",
            () => Task.FromResult(voters.All(HasVoted)),
            TimeSpan.FromMinutes(1),
            TimeSpan.FromMilliseconds(20)
        );
    }

    /// <summary>Ends a site's lies, and fails if one of them threw or met no call.</summary>
    public void BeHonest(int site) => Assert.Empty(_relays[site - 1].EndLies().Concat(_silos[site - 1].EndLies()));

    public async ValueTask DisposeAsync()
    {
        foreach (var relay in _relays)
            await relay.DisposeAsync();
        if (_real is not null)
        {
            KeepLogs();
            foreach (var process in _real.All.SelectMany(ProcessesOf))
                process.Resume();
            await _real.DisposeAsync();
        }

        foreach (var silo in _silos)
            await silo.DisposeAsync();
    }

    private static LocalProcess[] ProcessesOf(LocalVaultGrid site) => [site.Silo, site.Nodes[0].Process];

    private static T Read<T>(ReadOnlyMemory<byte> bytes, WireReader.ItemReader<T> read)
    {
        var reader = new WireReader(bytes.Span);
        return read(ref reader);
    }

    private bool HasVoted(int site) =>
        _silos[site - 1]
            .Seen.Where(seen => seen.Call.Kind == EnclaveCallKind.StepCeremony && seen.Answer.Refusal is null)
            .SelectMany(seen => Read(seen.Answer.Value, CeremonyAnswer.Read).Messages)
            .Any(message => message.Kind == CeremonyMessageKind.Vote && message.Body.Span[0] < VersionVote.SealedOnly);

    private void KeepLogs()
    {
        foreach (var site in Real.All)
        {
            foreach (var log in ProcessesOf(site).Select(process => process.LogFile))
                File.Copy(log, Path.Combine(Results, $"{site.SiteName}-{Path.GetFileName(log)}"), overwrite: true);
        }
    }
}
