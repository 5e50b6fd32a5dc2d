using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Crypto.Tls;
using VaultGrid.Demo;

namespace VaultGrid.Dpk.Tests;

public sealed class TlsPskTests
{
    private static readonly SecretBytes Key = SecretBytes.Random(32);
    private static readonly string[] Psk = OpenSslPeer.Psk("known", Key);

    [
        Theory,
        InlineData("-tls1_3", TlsCipherSuite.TLS_AES_128_GCM_SHA256),
        InlineData("-tls1_2", TlsCipherSuite.TLS_ECDHE_PSK_WITH_CHACHA20_POLY1305_SHA256)
    ]
    public async Task It_is_a_client_of_OpenSSL(string version, TlsCipherSuite suite)
    {
        using var server = OpenSslPeer.Server(["-nocert", version, .. Psk]);
        await using var tls = await TlsPskStream.ConnectAsync(
            await Endpoints.ConnectAsync(await server.ListeningAsync(), InTime),
            "known",
            Key,
            InTime
        );
        Assert.Equal(suite, tls.CipherSuite);
        await ExchangeAsync(tls, server);
    }

    [Theory, InlineData("-tls1_3"), InlineData("-tls1_2")]
    public async Task It_is_a_server_to_OpenSSL(string version)
    {
        using var listener = Listening();
        using var client = OpenSslPeer.Client((IPEndPoint)listener.LocalEndpoint, [version, .. Psk]);
        await using var tls = await AcceptAsync(await listener.NextAsync());
        Assert.Equal("known", tls.Identity);
        await ExchangeAsync(tls, client);
    }

    [Fact]
    public async Task A_key_has_the_form_that_DTLS_takes()
    {
        using var key = new PreSharedKey(DeviceId.NewUuid(), default, Key.Clone(), true, default);
        string[] options = ["-dtls1_2", "-cipher", "ECDHE-PSK-AES128-CBC-SHA256", .. OpenSslPeer.Psk(key.Identity, key.Key)];
        using var server = OpenSslPeer.Server(["-nocert", .. options]);
        using var client = OpenSslPeer.Client(await server.ListeningAsync(), options);
        await client.SayAsync("over datagrams");
        Assert.Equal("datagrams", await server.HearAsync("over "));
    }

    [
        Theory,
        InlineData("-tls1_2 -cipher PSK-AES128-GCM-SHA256"),
        InlineData("-psk_identity unknown"),
        InlineData("-psk 00112233"),
        InlineData("-tls1_2 -psk 00112233")
    ]
    public async Task A_client_without_the_key_or_without_an_ephemeral_exchange_is_refused(string options)
    {
        using var listener = Listening();
        using var client = OpenSslPeer.Client((IPEndPoint)listener.LocalEndpoint, [.. Psk, .. options.Split(' ')]);
        await Assert.ThrowsAsync<AuthenticationException>(async () => await AcceptAsync(await listener.NextAsync()));
    }

    [Fact]
    public async Task A_server_that_shows_a_certificate_instead_of_the_key_is_refused()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(200)
        );
        var (near, far) = await PairAsync();
        await using var server = new SslStream(far);
        var serving = server.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = certificate }, InTime);
        Assert.Contains(
            "certificate verify failed",
            (await Assert.ThrowsAsync<AuthenticationException>(() => TlsPskStream.ConnectAsync(near, "known", Key, InTime))).Message
        );
        await Assert.ThrowsAnyAsync<Exception>(() => serving);
    }

    [Fact]
    public async Task Megabytes_go_both_ways_at_once_and_a_cut_is_told_from_an_end()
    {
        var (near, far) = await PairAsync();
        var accepting = AcceptAsync(far);
        await using var client = await TlsPskStream.ConnectAsync(near, "known", Key, InTime);
        await using var server = await accepting;
        var (sent, echoed) = (RandomNumberGenerator.GetBytes(8_000_001), new byte[8_000_001]);
        var echoing = server.CopyToAsync(server, InTime);
        await Task.WhenAll(client.WriteAsync(sent, InTime).AsTask(), client.ReadExactlyAsync(echoed, InTime).AsTask());
        Assert.True(sent.AsSpan().SequenceEqual(echoed));

        await client.ShutdownAsync();
        await echoing;
        await server.DisposeAsync();
        await Assert.ThrowsAsync<IOException>(() => client.ReadAsync(echoed, InTime).AsTask());
        await Assert.ThrowsAsync<ObjectDisposedException>(() => server.ReadAsync(echoed, InTime).AsTask());
    }

    [Fact]
    public async Task What_the_lookup_of_a_key_throws_reaches_the_caller()
    {
        var (near, far) = await PairAsync();
        var calling = TlsPskStream.ConnectAsync(near, "known", Key, InTime);
        await Assert.ThrowsAsync<FormatException>(() => TlsPskStream.AcceptAsync(far, _ => throw new FormatException(), InTime));
        await Assert.ThrowsAsync<AuthenticationException>(() => calling);
    }

    private static Task<TlsPskStream> AcceptAsync(Stream transport) =>
        TlsPskStream.AcceptAsync(transport, identity => identity == "known" ? Key.Clone() : null, InTime);

    private static async Task ExchangeAsync(TlsPskStream tls, OpenSslPeer peer)
    {
        await tls.WriteAsync("there and\n"u8.ToArray());
        Assert.Equal("and", await peer.HearAsync("there "));
        await peer.SayAsync("back");
        Assert.Equal("back", await new StreamReader(tls).ReadLineAsync(InTime));
    }
}
