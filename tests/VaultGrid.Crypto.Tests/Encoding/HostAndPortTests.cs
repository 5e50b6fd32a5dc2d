using System.Net;

namespace VaultGrid.Crypto.Tests;

public sealed class HostAndPortTests
{
    [Theory]
    [InlineData("10.0.0.5:7443"), InlineData("[2001:db8::1]:7443"), InlineData("[fe80::1%2]:7443")]
    public void IP_address_is_read_with_its_port_and_zone(string text) =>
        Assert.Equal(IPEndPoint.Parse(text), HostAndPort.Parse(text).Value);

    [Theory]
    [InlineData("localhost"), InlineData("enclave_1"), InlineData("node-2.example.com")]
    public void Name_is_left_to_be_resolved(string name) =>
        Assert.Equal(new DnsEndPoint(name, 7443), HostAndPort.Parse($"{name}:7443").Value);

    [Theory]
    [InlineData(""), InlineData("host"), InlineData(":7443"), InlineData("host:0"), InlineData("host:65536"), InlineData("10.0.0.5")]
    [InlineData("2001:db8::1"), InlineData("user@host:7443"), InlineData("host:7443/path"), InlineData("tcp://host:7443")]
    public void Anything_else_is_malformed(string text) => Assert.Equal(RefusalCode.InputMalformed, HostAndPort.Parse(text).Refusal?.Code);
}
