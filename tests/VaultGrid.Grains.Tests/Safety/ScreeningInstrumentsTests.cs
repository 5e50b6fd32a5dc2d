using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Safety;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Safety;

public sealed class ScreeningInstrumentsTests : IDisposable
{
    private static readonly Hash256 Key = Hash256.Sha256("key"u8);
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(56);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vgw-");

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public async Task Silence_shows_behind_a_page_of_cases_for_reviewers_and_ends_when_a_younger_case_is_cleared()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        await using var tables = new SqliteWalletTables(Path.Combine(_directory.FullName, "wallet.db"));
        await tables.StartAsync(cancellation);
        var meters = services.GetRequiredService<IMeterFactory>();
        var store = new ScreeningStore(tables, new GridStateSerializer(GrainAssemblies.All));
        var instruments = new ScreeningInstruments(meters, store, new ManualTime(Now));
        var names = Enumerable.Repeat("funds", 1).ToLookup(_ => Key);
        var known = CaseOf("somebody", age: 400);
        await Task.WhenAll(Enumerable.Range(901, 100).Select(age => CaseOf("", age)).Append(known).Select(store.SaveAsync));

        await instruments.LookAsync(names, cancellation);
        Assert.Equal(["vaultgrid.screening.oldest funds 1000", "vaultgrid.screening.silence funds 400"], Scrape(meters));

        var younger = CaseOf("another", age: 300);
        var verdict = new GivenVerdict("client/screen", Clears: true, Now, "", default, default);
        await store.SaveAsync(younger with { Screening = younger.Screening with { State = ScreeningState.Cleared, Verdicts = [verdict] } });
        await instruments.LookAsync(names, cancellation);
        Assert.Equal(["vaultgrid.screening.oldest funds 1000", "vaultgrid.screening.silence funds 0"], Scrape(meters));
    }

    private static ScreeningCase CaseOf(string sender, int age)
    {
        var sheet = new ScreeningSheet
        {
            Kind = SheetKind.Deposit,
            Key = Key,
            Paths = [],
            Uses = [$"{age}"],
            Lines = [],
            Senders = [sender],
        };
        return new()
        {
            Screening = new(sheet.Hash(), ["screen"], Now.AddSeconds(-age)),
            Sheet = sheet.ToBytes(),
            Key = Key,
            Clusters = [],
            Effects = [],
            Version = 1,
        };
    }

    private static List<string> Scrape(IMeterFactory meters)
    {
        var samples = new List<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, to) =>
        {
            if (gauge.Meter.Scope == meters)
                to.EnableMeasurementEvents(gauge);
        };
        listener.SetMeasurementEventCallback<long>((gauge, value, labels, _) => samples.Add($"{gauge.Name} {labels[0].Value} {value}"));
        listener.Start();
        listener.RecordObservableInstruments();
        return [.. samples.Order(StringComparer.Ordinal)];
    }
}
