using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Configuration;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Which addresses a silo would connect to. Resolver and sockets are stand-ins, so nothing leaves the process.</summary>
public sealed class WebhookAddressTests
{
    private static readonly GridEvent News = Filled.Sparse<GridEvent>() with { Id = "evt_1" };

    [Theory]
    [InlineData("receiver.test", "127.0.0.1")]
    [InlineData("receiver.test", "10.21.0.1")]
    [InlineData("receiver.test", "169.254.0.7")]
    [InlineData("receiver.test", "::1")]
    [InlineData("receiver.test", "fd00::1")]
    [InlineData("receiver.test", "::ffff:192.168.0.1")]
    [InlineData("receiver.test", "93.184.215.14 192.168.0.1")]
    [InlineData("192.168.0.1", "93.184.215.14")]
    [InlineData("0xc0a80001", "93.184.215.14")]
    [InlineData("[fe80::1]", "93.184.215.14")]
    public async Task Private_address_is_refused_before_connecting(string host, string resolved)
    {
        var network = new StandInNetwork(resolved);
        Assert.Contains("PrivateNetworks", Assert.Single(await PostAsync(network, host, times: 1)).Problem, StringComparison.Ordinal);
        Assert.Empty(network.Connected);
    }

    [Theory]
    [InlineData("93.184.215.14")]
    [InlineData("10.20.3.4")]
    public async Task Public_or_listed_address_is_the_one_that_is_connected(string resolved)
    {
        var network = new StandInNetwork(resolved);
        Assert.Equal("no connection to the host", Assert.Single(await PostAsync(network, "receiver.test", times: 1)).Problem);
        Assert.Equal([resolved], network.Connected);
    }

    [Theory]
    [InlineData("receiver.test", "10.21.0.1", true)]
    [InlineData("receiver.test", "10.20.0.1", false)]
    [InlineData("[::1]", "10.20.0.1", true)]
    public async Task Address_that_will_be_refused_is_told_without_connecting(string host, string resolved, bool isRefused)
    {
        var network = new StandInNetwork(resolved);
        using var sender = new WebhookSender(new() { PrivateNetworks = { "10.20.0.0/16" } }, network, TimeProvider.System);

        var problem = await sender.CheckAddressAsync(At($"https://{host}/events"), VaultSite.Cancellation);

        Assert.Equal(isRefused, problem is not null);
        Assert.Empty(network.Connected);
    }

    [Fact]
    public async Task Name_that_turns_private_later_is_refused_then()
    {
        var network = new StandInNetwork("93.184.215.14", "192.168.0.1");
        var results = await PostAsync(network, "receiver.test", times: 2);
        Assert.Contains("PrivateNetworks", results[1].Problem, StringComparison.Ordinal);
        Assert.Equal(["93.184.215.14"], network.Connected);
    }

    [Fact]
    public async Task Receiver_with_a_certificate_of_an_unknown_CA_gets_nothing()
    {
        await using var receiver = new Receiver();
        await receiver.StartAsync();
        var inbox = receiver.Open("inbox");
        using var sender = new WebhookSender(new() { PrivateNetworks = { "127.0.0.1/32" } }, new SystemNetwork(), TimeProvider.System);
        var result = await sender.PostAsync(At(inbox.Url), News, VaultSite.Cancellation);
        Assert.StartsWith("no TLS connection", result.Problem, StringComparison.Ordinal);
        Assert.Empty(inbox.All);
    }

    [Theory]
    [InlineData("PrivateNetworks:0", "10.20.0.1")]
    [InlineData("Timeout", "15")]
    [InlineData("RetryDelays:0", "00:00:00")]
    [InlineData("Authorities", "missing.pem")]
    public void Wrong_setting_is_named(string setting, string value)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new($"{WebhookOptions.Section}:{setting}", value)]).Build();
        var refused = Assert.Throws<SiloStartException>(() => WebhookComposition.OptionsOf(configuration));
        Assert.Contains($"{WebhookOptions.Section}:{setting.Split(':')[0]} ", refused.Message, StringComparison.Ordinal);
    }

    private static Webhook At(string url) =>
        new()
        {
            Id = "1",
            Name = "ledger",
            Url = url,
            Owner = new(VaultSite.Caller, null, 0),
            Keys = [new(new byte[32], null)],
            Added = DateTimeOffset.UnixEpoch,
        };

    private static async Task<List<PostResult>> PostAsync(StandInNetwork network, string host, int times)
    {
        using var sender = new WebhookSender(new() { PrivateNetworks = { "10.20.0.0/16" } }, network, TimeProvider.System);
        var results = new List<PostResult>();
        while (results.Count < times)
            results.Add(await sender.PostAsync(At($"https://{host}/events"), News, VaultSite.Cancellation));
        return results;
    }

    /// <summary>Gives these answers in turn, and notes and fails each connection.</summary>
    private sealed class StandInNetwork(params string[] answers) : IWebhookNetwork
    {
        private readonly Queue<string> _answers = new(answers);

        public List<string> Connected { get; } = [];

        public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
            Task.FromResult(Array.ConvertAll(_answers.Dequeue().Split(' '), IPAddress.Parse));

        public Task<Stream> ConnectAsync(IPAddress[] addresses, int port, CancellationToken cancellationToken)
        {
            Connected.AddRange(addresses.Select(address => address.ToString()));
            throw new SocketException((int)SocketError.ConnectionRefused);
        }
    }
}
