using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>A configuration that names no key file, as those of a development grid and of 0.3.0.</summary>
public sealed class WebhookKeyFileTests
{
    [Fact]
    public async Task Silo_makes_its_key_beside_its_configuration_with_the_first_webhook()
    {
        var options = new LocalGridOptions
        {
            Inside = new SiloInside(),
            Clusters = 1,
            Nodes = 1,
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, VaultSite.Cancellation);
        await using var receiver = new Receiver();
        await receiver.StartAsync();
        var key = new FileInfo(Path.Combine(Path.GetDirectoryName(grid.SiloFile)!, "webhook.key"));
        Assert.False(File.Exists(key.FullName));

        var webhook = new NewWebhook
        {
            Name = "ledger",
            Url = receiver.Open("ledger").Url,
            Types = ["deposit"],
        };
        Assert.Null((await grid.Client.Webhooks.AddAsync(webhook, VaultSite.Cancellation)).Refusal);

        Assert.Equal((32L, UnixFileMode.UserRead | UnixFileMode.UserWrite), (key.Length, key.UnixFileMode));
    }
}
