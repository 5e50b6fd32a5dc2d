using System.Net;
using System.Net.NetworkInformation;

namespace VaultGrid.Dpk.Tests;

public sealed class ListenerTests
{
    [Fact]
    public async Task It_reports_and_outlives_more_failures_than_it_has_connections()
    {
        var failures = 0;
        await using var listener = new DpkListener(
            AnyPort,
            Patience,
            (_, _) => throw new HttpRequestException(),
            _ => Interlocked.Increment(ref failures)
        );
        for (var call = 0; call <= DpkListener.ConnectionLimit; call++)
        {
            await using var stream = await Endpoints.ConnectAsync(listener.Endpoint, InTime);
            Assert.Equal(0, await stream.ReadAsync(new byte[1], InTime));
        }

        Assert.Equal(DpkListener.ConnectionLimit + 1, failures);
    }

    [Fact]
    public async Task Default_address_takes_callers_of_both_families()
    {
        await using var listener = new DpkListener(new IPEndPoint(IPAddress.IPv6Any, 0), Patience, (stream, limit) =>
            stream.WriteAsync(new byte[1], limit).AsTask()
        );
        var hasIPv6 = NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(link => link.GetIPProperties().UnicastAddresses)
            .Any(unicast => unicast.Address.Equals(IPAddress.IPv6Loopback));
        foreach (var address in hasIPv6 ? (IPAddress[])[IPAddress.Loopback, IPAddress.IPv6Loopback] : [IPAddress.Loopback])
        {
            await using var stream = await Endpoints.ConnectAsync(HostAndPort.At($"{address}", listener.Endpoint.Port), InTime);
            Assert.Equal(1, await stream.ReadAsync(new byte[1], InTime));
        }
    }

    [Theory]
    [InlineData("2001:db8::1", "2001:db8::ffff:2", true)]
    [InlineData("2001:db8::1", "2001:db8:0:1::1", false)]
    [InlineData("::ffff:192.0.2.1", "::ffff:192.0.2.2", false)]
    public void Addresses_of_one_IPv6_subnet_are_one_host(string one, string other, bool same) =>
        Assert.Equal(same, DpkListener.HostOf(IPAddress.Parse(one)).Equals(DpkListener.HostOf(IPAddress.Parse(other))));

    [Fact]
    public async Task One_host_holds_only_its_share_of_the_connections()
    {
        await using var listener = new DpkListener(AnyPort, Patience, async (stream, limit) =>
        {
            await stream.WriteAsync(new byte[1], limit);
            await stream.ReadExactlyAsync(new byte[1], limit);
        });
        List<Stream> held = [];
        while (held.Count <= DpkListener.HostLimit)
        {
            held.Add(await Endpoints.ConnectAsync(listener.Endpoint, InTime));
            Assert.Equal(held.Count <= DpkListener.HostLimit ? 1 : 0, await held[^1].ReadAsync(new byte[1], InTime));
        }

        held.ForEach(stream => stream.Dispose());
    }
}
