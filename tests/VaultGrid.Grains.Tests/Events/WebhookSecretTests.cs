using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Webhooks' secrets in a real database, while silos get, lose and change their keys.</summary>
public sealed class WebhookSecretTests : IAsyncLifetime
{
    private const string Name = "ledger";

    private readonly DirectoryInfo _keys = Directory.CreateTempSubdirectory("vg-webhook-");
    private readonly Receiver _receiver = new();
    private Receiver.Inbox _inbox = null!;
    private VaultSite _site = null!;
    private int _events;

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private IWebhooks Ops => _site.As("client/ops").Webhooks;

    public async ValueTask InitializeAsync()
    {
        await _receiver.StartAsync();
        _inbox = _receiver.Open(Name);
    }

    public async ValueTask DisposeAsync()
    {
        await _site.DisposeAsync();
        await _receiver.DisposeAsync();
        _keys.Delete(recursive: true);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Backup_of_the_database_has_no_secret(bool onPostgres)
    {
        // Without a key file a silo stores what 0.3.0 stored, which also shows that the search finds a secret.
        var first = await StartAsync(onPostgres ? [VaultSite.OnPostgres] : []);
        await DeliversAsync(first);
        Assert.Equal([first], await FoundInBackupAsync(first));

        await _site.RestartSiloAsync(settings: Key("a"));
        await DeliversAsync(first);
        Assert.Empty(await FoundInBackupAsync(first));

        var second = (await Ops.RotateAsync(Name, new(), Cancellation)).Value.Secret!;
        var third = (
            await Ops.AddAsync(
                new()
                {
                    Name = "other",
                    Url = _inbox.Url,
                    Types = ["deposit"],
                },
                Cancellation
            )
        ).Value.Secret!;
        Assert.Empty(await FoundInBackupAsync(first, second, third));
        await DeliversAsync(first, second);
    }

    [Fact]
    public async Task Lost_key_disables_the_webhook_until_the_key_is_back_or_the_secret_is_rotated()
    {
        var secret = await StartAsync(Key("a"));
        await _site.RestartSiloAsync(settings: Key("wrong"));
        Assert.Contains("rotate the secret", (await UntilAsync(WebhookStates.Disabled)).Detail, StringComparison.Ordinal);

        await _site.RestartSiloAsync(settings: Key("a"));
        await UntilAsync(WebhookStates.Active);
        await DeliversAsync(secret);

        await _site.RestartSiloAsync(settings: Key("new"));
        await UntilAsync(WebhookStates.Disabled);
        await RaiseAsync();
        var rotated = (await Ops.RotateAsync(Name, new(), Cancellation)).Value.Secret!;

        // It has lost nothing: two alarms of its own with their ends, and both other events.
        await Wait.UntilAsync("six events", () => _inbox.All.DistinctBy(posted => posted.Id).Count() == 6);
        var events = (await _site.Grid.Events.ListAsync(new() { Types = ["alarm"] }, Cancellation)).Value.Items;
        Assert.Equal(
            [EventTypes.AlarmRaised, EventTypes.AlarmCleared, EventTypes.AlarmRaised, EventTypes.AlarmCleared],
            events.Where(news => news.Data.Alarm!.Kind == "webhook").Select(news => news.Type)
        );
        await DeliversAsync(rotated);
    }

    [Fact]
    public async Task Second_silo_with_a_key_of_its_own_gets_the_secret_and_delivers_alone()
    {
        var secret = await StartAsync(VaultSite.OnPostgres, Key("a"));
        var services = _site.Service<IServiceProvider>();
        using (var seal = ActivatorUtilities.CreateInstance<WebhookSeal>(services, "second", Key("b").Value))
        {
            var store = ActivatorUtilities.CreateInstance<WebhookStore>(
                services,
                new PostgresTables(_site.Service<NpgsqlDataSource>()),
                seal
            );
            using var second = ActivatorUtilities.CreateInstance<WebhookDispatcher>(services, store, seal);
            await second.StartAsync(Cancellation);
            await VaultSite.UntilAsync("the second silo opens the secret", async () =>
                seal.Open((await _site.Service<IWebhookStore>().FindAsync(Name, Cancellation))!) is not null
            );
            await second.StopAsync(Cancellation);
        }

        await _site.RestartSiloAsync(settings: Key("b"));
        await DeliversAsync(secret);
    }

    private (string Key, string Value) Key(string name) => ("VaultGrid:Webhooks:KeyFile", Path.Combine(_keys.FullName, name));

    private async Task<string> StartAsync(params (string, string)[] settings)
    {
        _site = await VaultSite.StartWithKeyAsync(
            1,
            [
                ("VaultGrid:Webhooks:PrivateNetworks:0", "127.0.0.1/32"),
                ("VaultGrid:Webhooks:Authorities", _receiver.CertificateFile),
                .. settings,
            ]
        );
        return (
            await Ops.AddAsync(
                new()
                {
                    Name = Name,
                    Url = _inbox.Url,
                    Types = ["alarm"],
                },
                Cancellation
            )
        ).Value.Secret!;
    }

    private async Task<string> RaiseAsync()
    {
        var words = $"test number {++_events}.";
        await _site.Service<IEventStore>().AppendAsync(NewEvent.AlarmRaised(null, _events, DateTimeOffset.UtcNow, new("test", words)));
        return words;
    }

    private async Task DeliversAsync(params string[] secrets)
    {
        var words = Encoding.UTF8.GetBytes(await RaiseAsync());
        bool IsIt(Posted posted) => posted.Body.AsSpan().IndexOf(words) >= 0;
        await Wait.UntilAsync("the event arrives", () => _inbox.All.Any(IsIt));
        Assert.All(secrets, secret => Assert.Null(_inbox.All.First(IsIt).VerifiedBy(secret).Refusal));
    }

    private async Task<WebhookStatus> UntilAsync(string state)
    {
        WebhookStatus status = null!;
        await VaultSite.UntilAsync($"the webhook is {state}", async () =>
            (status = (await Ops.GetAsync(Name, Cancellation)).Value).State == state
        );
        return status;
    }

    // As bytes and as base64; a dump has either in hex.
    private async Task<List<string>> FoundInBackupAsync(params string[] secrets)
    {
        var storage = _site.Service<SiloOptions>().Storage;
        await _site.StopSiloAsync();
        var backup = storage.Directory is { } directory
            ? [.. Directory.GetFiles(directory).SelectMany(File.ReadAllBytes)]
            : await DumpAsync(new(storage.Connection));
        await _site.StartSiloAsync();
        return
        [
            .. secrets.Where(secret =>
                Spellings(secret[WebhookSignatures.SecretPrefix.Length..]).Any(bytes => backup.AsSpan().IndexOf(bytes) >= 0)
            ),
        ];

        static IEnumerable<byte[]> Spellings(string base64) =>
            new[] { Convert.FromBase64String(base64), Encoding.ASCII.GetBytes(base64) }.SelectMany(bytes =>
                new[] { bytes, Encoding.ASCII.GetBytes(Convert.ToHexStringLower(bytes)) }
            );
    }

    private static async Task<byte[]> DumpAsync(NpgsqlConnectionStringBuilder database)
    {
        var dump = await Command.RunAsync(
            "pg_dump",
            ["-h", database.Host!, "-p", $"{database.Port}", "-U", database.Username!, database.Database!]
        );
        Assert.True(dump.ExitCode == 0, dump.Error);
        return Encoding.UTF8.GetBytes(dump.Output);
    }
}
