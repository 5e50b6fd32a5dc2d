using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>
/// One silo with the keys 'treasury' and 'other'. Off the loop it has PostgreSQL and a receiver of webhooks. Its tests take turns, since
/// they change the rights.
/// </summary>
[CollectionDefinition]
public sealed class FeedTurns : ICollectionFixture<FeedSite>;

/// <inheritdoc cref="FeedTurns"/>
public sealed class FeedSite : IAsyncLifetime
{
    private DirectoryInfo? _keys;

    internal VaultSite Site { get; private set; } = null!;

    internal Receiver Receiver { get; private set; } = null!;

    private KeyPolicy OtherPolicy => Site.Admins.KeyPolicy("other");

    private Hash256 OtherKey { get; set; }

    public async ValueTask InitializeAsync()
    {
        Site = await (Loop.IsOn ? VaultSite.StartWithKeyAsync(1) : StartWithReceiverAsync());
        OtherKey = (await Site.DoAsync(Site.Admins.CreateKey(OtherPolicy), OtherPolicy.ToUtf8())).Key!.Value;
    }

    /// <summary>Signs with the key 'other'.</summary>
    internal Task<RequestStatus> SignOtherAsync() =>
        Site.DoAsync(Site.Admins.Sign(OtherKey, OtherPolicy, new SigningSubject.Digest(Hash256.Sha256([1])), "m/44'/60'/0'/0/0"));

    /// <summary>A query for all events from now on.</summary>
    internal async Task<EventQuery> FromNowAsync() =>
        new() { After = (await Site.Grid.Events.ListAsync(new EventQuery { After = EventQuery.Now }, VaultSite.Cancellation)).Value.Next };

    /// <summary>Gives a client the right to use the key 'treasury', and nobody else any.</summary>
    internal async Task<IVaultGrid> GrantTreasuryAsync(string client)
    {
        await Site.ChangeRightsAsync($"grant requester to client/{client} on key 1/treasury");
        return Site.As($"client/{client}");
    }

    public async ValueTask DisposeAsync()
    {
        await Site.DisposeAsync();
        if (Receiver is not null)
            await Receiver.DisposeAsync();
        _keys?.Delete(recursive: true);
    }

    private async Task<VaultSite> StartWithReceiverAsync()
    {
        (Receiver, _keys) = (new Receiver(), Directory.CreateTempSubdirectory("vg-feed-"));
        await Receiver.StartAsync();
        return await VaultSite.StartWithKeyAsync(
            1,
            [
                .. SiteDefaults.Patient,
                VaultSite.OnPostgres,
                ("VaultGrid:Webhooks:PrivateNetworks:0", "127.0.0.1/32"),
                ("VaultGrid:Webhooks:Authorities", Receiver.CertificateFile),
                ("VaultGrid:Webhooks:KeyFile", Path.Combine(_keys.FullName, "webhook.key")),
                ("VaultGrid:Webhooks:ConsoleUrl", "https://vault.example/console/"),
                ("VaultGrid:Webhooks:RetryDelays:0", "00:00:00.05"),
                ("VaultGrid:Webhooks:RetryDelays:1", "00:00:00.05"),
            ]
        );
    }
}
