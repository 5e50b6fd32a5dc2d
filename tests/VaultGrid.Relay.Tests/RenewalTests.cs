using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Certificates are renewed while the relay, or a client, runs.</summary>
public sealed class RenewalTests : IDisposable
{
    private readonly TestAuthorities _authorities = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_relay_presents_its_renewed_certificate_without_a_restart()
    {
        var (first, second) = (_authorities.Relay("relay"), _authorities.Relay("relay"));
        var options = OwnFiles(first);
        await using var relay = await TestRelay.StartAsync(_authorities, each =>
            (each.CertificateFile, each.KeyFile, each.AuthorityRefresh) = (
                options.CertificateFile,
                options.KeyFile,
                TimeSpan.FromMilliseconds(100)
            )
        );
        Assert.Equal(first.Certificate.Der.ToArray(), await PresentedAsync(relay));

        // The certificate first, its key some refreshes later: as slowly as files may be written.
        File.Copy(second.ChainFile, options.CertificateFile, overwrite: true);
        for (var i = 0; i < 3; i++)
            Assert.Equal(first.Certificate.Der.ToArray(), await PresentedAsync(relay));
        File.Copy(second.KeyFile, options.KeyFile, overwrite: true);
        await Wait.UntilAsync("the new certificate is presented", async () =>
            (await PresentedAsync(relay)).AsSpan().SequenceEqual(second.Certificate.Der.Span)
        );
        Assert.Null(await relay.Connect(_authorities.Client("backend")).GetGridAsync(default).Code());
    }

    [Fact]
    public void Files_that_don_t_fit_change_nothing_and_are_told_once()
    {
        var options = OwnFiles(_authorities.Relay("relay"));
        using var tls = RelayTls.Load(options, _authorities.Time);
        var log = new Notes();
        var renewal = new IdentityRenewal(options, tls, _authorities.Time, log);
        renewal.Look();
        Assert.Empty(log.Lines);

        var before = tls.Identity.Certificate;
        var (next, other) = (_authorities.Relay("relay"), _authorities.Relay("other"));
        (string Certificate, string Key, string Why)[] wrong =
        [
            (File.ReadAllText(next.ChainFile), File.ReadAllText(options.KeyFile), "certificate.key"),
            (File.ReadAllText(next.ChainFile)[..200], File.ReadAllText(next.KeyFile), "input.malformed"),
            (File.ReadAllText(next.ChainFile), "", "input.unsupported"),
            (
                File.ReadAllText(next.ChainFile) + "\n" + PemEncoding.WriteString("CERTIFICATE", [0x30, 0]),
                File.ReadAllText(next.KeyFile),
                "input.malformed"
            ),
            (File.ReadAllText(other.ChainFile), File.ReadAllText(other.KeyFile), "state.conflict"),
        ];
        foreach (var (certificate, key, why) in wrong)
        {
            log.Lines.Clear();
            File.WriteAllText(options.CertificateFile, certificate);
            File.WriteAllText(options.KeyFile, key);
            renewal.Look();
            renewal.Look();
            Assert.Contains(why, Assert.Single(log.Lines), StringComparison.Ordinal);
            Assert.Same(before, tls.Identity.Certificate);
        }

        File.Copy(next.ChainFile, options.CertificateFile, overwrite: true);
        File.Copy(next.KeyFile, options.KeyFile, overwrite: true);
        renewal.Look();
        Assert.Equal(next.Certificate, tls.Identity.Certificate);
    }

    [Theory]
    [InlineData("openssl pkcs12 -export -in \"$1\" -inkey \"$2\" -passin \"$3\" -passout \"$3\"", 0)]
    [InlineData("cat \"$2\" \"$1\"", 0)]
    [InlineData("openssl x509 -in \"$1\" -outform der; openssl ec -in \"$2\" -passin \"$3\" -outform der", 1)]
    public void Certificate_and_key_are_taken_from_one_file_and_a_key_in_the_clear_is_warned_of_once(string convert, int warnings)
    {
        var issued = _authorities.Relay("relay");
        var options = OwnFiles(issued);
        options.KeyFile = options.CertificateFile;
        using (
            var shell = System.Diagnostics.Process.Start(
                "sh",
                [
                    "-c",
                    $"({convert}) > \"$0\" 2> /dev/null",
                    options.KeyFile,
                    issued.ChainFile,
                    issued.KeyFile,
                    $"pass:{TestAuthorities.Passphrase}",
                ]
            )
        )
            shell.WaitForExit();

        using var tls = RelayTls.Load(options, _authorities.Time);
        var log = new Notes();
        var renewal = new IdentityRenewal(options, tls, _authorities.Time, log);
        renewal.Look();
        renewal.Look();
        Assert.Equal(issued.Certificate, tls.Identity.Certificate);
        Assert.Equal(warnings, log.Lines.Count);
    }

    [Fact]
    public async Task A_client_whose_certificate_ran_out_goes_on_with_the_renewed_one()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        using var identity = _authorities.Client("backend").Open();
        using var client = VaultGridClient
            .Create(
                new VaultGridClientOptions { Address = relay.Address, Retries = 0 },
                identity,
                _authorities.Known(),
                TimeProvider.System
            )
            .Value;
        Assert.Null(await client.GetGridAsync(default).Code());

        _authorities.Time.Shift = TimeSpan.FromDays(366);
        _authorities.RefreshLists();
        relay
            .Services.GetRequiredService<KnownAuthorities>()
            .Take(AuthorityBundle.ParsePem(_authorities.BundlePem).Value, _authorities.Time.GetUtcNow())
            .Value.ToString();
        var refusal = (await client.GetGridAsync(default)).Refusal;
        Assert.Contains("certificate.expired", refusal?.Detail, StringComparison.Ordinal);

        // The connection that it has still speaks of the old one, so it must not last.
        Assert.Null(identity.Renew(_authorities.Client("backend").Open()));
        await Wait.UntilAsync("the renewed client is served", async () => await client.GetGridAsync(default).Code() is null);
    }

    public void Dispose() => _authorities.Dispose();

    private RelayOptions OwnFiles(IssuedFiles issued)
    {
        var (certificate, key) = (Path.Combine(_authorities.Folder, "own.pem"), Path.Combine(_authorities.Folder, "own.key"));
        File.Copy(issued.ChainFile, certificate, overwrite: true);
        File.Copy(issued.KeyFile, key, overwrite: true);
        return new RelayOptions
        {
            CertificateFile = certificate,
            KeyFile = key,
            PassphraseFile = _authorities.PassphraseFile,
            RootFile = _authorities.RootFile,
            AuthoritiesFile = _authorities.AuthoritiesFile,
        };
    }

    private async Task<byte[]> PresentedAsync(TestRelay relay)
    {
        using var identity = _authorities.Client("looking").Open();
        using var socket = new TcpClient();
        await socket.ConnectAsync("localhost", relay.Address.Port, Token);
        X509Certificate? presented = null;
        await using var tls = new SslStream(socket.GetStream(), leaveInnerStreamOpen: false, (_, certificate, _, _) =>
            (presented = certificate) is not null
        );
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = "localhost", ClientCertificateContext = identity.Context },
            Token
        );
        return presented!.GetRawCertData();
    }

    private sealed class Notes : ILogger<IdentityRenewal>
    {
        public List<string> Lines { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Lines.Add(formatter(state, exception));
    }
}
