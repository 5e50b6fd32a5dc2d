using System.Net;
using System.Text;
using VaultGrid.Chain;

namespace VaultGrid.Dpk.Tests;

/// <summary>Proofs of control, against this class's own name server and web servers on the loopback.</summary>
public sealed class ControlTests : IDisposable
{
    private const string Challenge = "dpk-challenge",
        Name = "pump.example";

    private readonly LocalNameServer _names = new();
    private int _asked;

    [Theory]
    [InlineData(
        true,
        "1.0.0.0 9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 172.15.255.255 172.32.0.0 223.255.255.255 2001:200::1 2a00::1"
    )]
    [InlineData(
        false,
        "0.0.0.0 10.0.0.1 100.64.0.1 127.0.0.1 169.254.0.1 172.31.255.255 192.0.0.1 192.168.0.1 198.19.0.1 203.0.113.1 224.0.0.1 255.255.255.255"
    )]
    [InlineData(false, ":: ::1 ::ffff:10.0.0.1 ::ffff:11.0.0.1 64:ff9b::a00:1 2001::1 2001:db8::1 2002:a00:1:: fd00::1 fe80::1 ff02::1")]
    public void Public_addresses_are_told_from_the_rest(bool isPublic, string addresses) =>
        Assert.All(addresses.Split(' '), address => Assert.Equal(isPublic, PublicAddresses.Contains(IPAddress.Parse(address))));

    [Theory, InlineData(Name), InlineData("127.0.0.1")]
    public async Task A_file_proves_control_but_a_private_address_is_not_even_asked_unless_it_is_allowed(string id)
    {
        await using var server = Serve(AnyPort, "200 OK", $"\uFEFFanother\r\n{Challenge}\r\n");
        Assert.Contains("not public", await FaultAsync(server, allowed: null, id));
        Assert.Equal(0, _asked);
        Assert.Null(await FaultAsync(server, id: id));
    }

    [Fact]
    public async Task Every_address_of_a_name_must_be_allowed_and_must_have_the_file()
    {
        await using var first = Serve(AnyPort, "200 OK", Challenge);
        await using var second = Serve(new IPEndPoint(IPAddress.Parse("127.0.0.2"), first.Endpoint.Port), "200 OK", "something private");
        Assert.Contains("not public", await FaultAsync(first, "127.0.0.1/32"));
        Assert.Equal(0, _asked);
        Assert.EndsWith("the challenge is not on 127.0.0.2)", await FaultAsync(first));
    }

    [Theory]
    [InlineData("302 Found\r\nLocation: /elsewhere", 0, "redirects")]
    [InlineData("404 Not Found", 0, "answers 404")]
    [InlineData("200 OK", 5000, "larger than 4096 bytes")]
    public async Task Only_a_small_direct_answer_counts(string status, int padding, string fault)
    {
        await using var server = Serve(AnyPort, status, Challenge + new string('\n', padding));
        Assert.Contains(fault, await FaultAsync(server));
        Assert.Equal(1, _asked);
    }

    [Fact]
    public async Task A_server_that_never_answers_is_given_up()
    {
        await using var server = new DpkListener(AnyPort, Patience, (_, limit) => Task.Delay(Timeout.Infinite, limit));
        Assert.Contains("no answer in time", await FaultAsync(server, id: "127.0.0.1", patience: TimeSpan.FromMilliseconds(100)));
    }

    public void Dispose() => _names.Dispose();

    private DpkListener Serve(IPEndPoint endpoint, string status, string body)
    {
        _names.Publish(Name, endpoint.Address);
        return new DpkListener(endpoint, Patience, async (stream, limit) =>
        {
            Interlocked.Increment(ref _asked);
            using var request = new StreamReader(stream);
            Assert.Equal("GET /.well-known/vaultgrid-dpk HTTP/1.1", await request.ReadLineAsync(limit));
            await stream.WriteAsync(Encoding.UTF8.GetBytes($"HTTP/1.1 {status}\r\nConnection: close\r\n\r\n{body}"), limit);
        });
    }

    private async Task<string?> FaultAsync(
        DpkListener server,
        string? allowed = "127.0.0.0/30",
        string id = Name,
        TimeSpan? patience = null
    )
    {
        var options = new ControlOptions
        {
            Resolver = _names.Endpoint,
            Port = server.Endpoint.Port,
            PrivateNetworks = allowed is null ? [] : [IPNetwork.Parse(allowed)],
            Patience = patience ?? Patience,
        };
        return (await new ControlCheck(options).CheckAsync(DeviceId.Parse(id).Value, [Challenge], InTime))?.Detail;
    }
}
