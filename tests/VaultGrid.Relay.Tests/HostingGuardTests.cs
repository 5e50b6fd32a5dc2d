using System.Reflection;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using VaultGrid.Relay.Tests.Grid;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;

namespace VaultGrid.Relay.Tests;

/// <summary>
/// What a relay refuses at its start, and behind checks that usually come first: each part by itself, with one thing wrong.
/// </summary>
public sealed class HostingGuardTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private RelayTls Tls => fixture.Relay.Services.GetRequiredService<RelayTls>();

    [Theory]
    [InlineData(null, "there is no configuration file")]
    [InlineData("{", ".json can't be read")]
    [InlineData("{}", "names neither")]
    [InlineData("""{"Upstream":"https://localhost","Prot":1}""", "VaultGrid:Relay:Prot is no setting")]
    [InlineData("""{"Membership":{"Connection":"Host=db;garbage"}}""", "Membership:Connection has")]
    [InlineData("""{}, "Telemetry": {"TraceRatio":"often"}""", "VaultGrid:Telemetry:TraceRatio")]
    [InlineData("""{"Upstream":"https://localhost","Remotes":[{"Clusters":[2]}]}""", "belongs to the silos")]
    public void A_configuration_is_there_is_understood_and_names_one_grid(string? section, string saying)
    {
        var file = Path.Combine(fixture.Authorities.Folder, $"{Guid.NewGuid()}.json");
        if (section is not null)
            File.WriteAllText(file, $$"""{ "VaultGrid": { "Relay": {{section}} } }""");
        var build = typeof(RelayCommand)
            .GetMethod("Build", BindingFlags.Static | BindingFlags.NonPublic)!
            .CreateDelegate<Func<FileInfo, Uri?, WebApplication>>();
        DoesNotStart(() => build(new FileInfo(file), null), saying);
    }

    [Fact]
    public void Its_files_are_there_open_and_are_of_one_root()
    {
        using var foreign = new TestAuthorities();
        DoesNotStart(() => Load(options => options.PassphraseFile = ""), "PassphraseFile is not set");
        DoesNotStart(() => Load(options => options.PassphraseFile += ".gone"), ".gone can't be read");
        DoesNotStart(() => Load(options => options.RootFile = foreign.RootFile), "are refused");
        DoesNotStart(() => Load(options => options.KeyFile = options.RootFile), "key");

        RelayTls Load(Action<RelayOptions> change)
        {
            var good = fixture.Relay.Services.GetRequiredService<RelayOptions>();
            var options = new RelayOptions
            {
                CertificateFile = good.CertificateFile,
                KeyFile = good.KeyFile,
                PassphraseFile = good.PassphraseFile,
                RootFile = good.RootFile,
                AuthoritiesFile = good.AuthoritiesFile,
            };
            change(options);
            return RelayTls.Load(options, TimeProvider.System);
        }
    }

    [Fact]
    public void No_way_to_another_relay_is_made_that_its_client_refuses()
    {
        var plain = new UriBuilder(fixture.Relay.Address) { Scheme = "http" }.Uri;
        var channel = new RelayChannel { Directory = Path.Combine(fixture.Authorities.Folder, "gap"), Peer = "vaultgrid://relay/inner" };
        DoesNotStart(() => new UpstreamRelay(new RelayOptions { Upstream = plain }, Tls, TimeProvider.System), "Upstream is refused");
        DoesNotStart(
            () => new RemoteGrids(new RelayOptions { Remotes = { new RelayRemote { Address = plain } } }, Tls, TimeProvider.System),
            "Remotes is refused"
        );
        DoesNotStart(
            () =>
                new ChannelRelay(
                    new RelayOptions { Channel = channel, Limits = { RequestTimeout = TimeSpan.Zero } },
                    Tls,
                    TimeProvider.System
                ),
            "Channel is refused"
        );
    }

    [Fact]
    public void A_certificate_without_a_role_names_no_caller()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=nobody", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UtcNow,
            DateTimeOffset.UtcNow.AddDays(1)
        );
        Assert.Equal(
            RefusalCode.CallerUnauthenticated,
            new CallerCheck(Tls.Authorities, new CertificateSightings(), TimeProvider.System)
                .Check(certificate, default, false, OverdueLists.Refused)
                .Refusal?.Code
        );
    }

    [
        Theory,
        InlineData(400, RefusalCode.InputMalformed),
        InlineData(408, RefusalCode.InputTimeout),
        InlineData(413, RefusalCode.InputTooLarge)
    ]
    public async Task What_the_web_server_refuses_in_a_body_is_a_problem_like_any_other(int status, RefusalCode code)
    {
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { RequestServices = fixture.Relay.Services, Response = { Body = body } };
        await new ProblemMiddleware(
            _ => throw new BadHttpRequestException("inner words", status),
            NullLogger<ProblemMiddleware>.Instance
        ).InvokeAsync(http);
        Assert.Equal((status, code.Name()), (http.Response.StatusCode, (string?)JsonNode.Parse(body.ToArray())!["code"]));
    }

    [Fact]
    public void A_relay_is_ready_for_three_refreshes_after_the_last_answer()
    {
        var (time, options) = (new ManualTime(DateTimeOffset.UtcNow), new RelayOptions());
        var readiness = new Readiness(options, Tls.Authorities, Tls, time);
        readiness.GridAnswered(time.GetUtcNow());
        time.Advance(3 * options.AuthorityRefresh);
        Assert.Null(readiness.Check());
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Contains("three refreshes", readiness.Check()?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_grid_that_breaks_when_it_is_asked_for_lists_leaves_the_relay_unready()
    {
        var time = new ManualTime(DateTimeOffset.UtcNow);
        var readiness = new Readiness(new RelayOptions(), Tls.Authorities, Tls, time);
        var grid = new MemoryGrid("") { Before = (_, _) => throw new IOException("no silo") };
        var refresh = ActivatorUtilities.CreateInstance<AuthorityRefresh>(fixture.Relay.Services, grid, readiness, time);
        using var runner = new JobRunner(refresh.Jobs, fixture.Relay.Services.GetRequiredService<JobMonitor>(), time);
        await runner.StartAsync(default);
        await Wait.UntilAsync("the first run ends", () => time.TimersSet > 0);
        Assert.Contains("for its authorities", readiness.Check()?.Detail, StringComparison.Ordinal);

        // The exception reaches the jobs' fault policy, and the next run follows after a second.
        await Assert.ThrowsAsync<IOException>(() => refresh.Jobs.Single().RunAsync(default));
        grid.Before = (_, _) => Task.FromResult<Refusal?>(new(RefusalCode.GridOverloaded, "busy"));
        time.Advance(TimeSpan.FromSeconds(1));
        await Wait.UntilAsync("the next run ends", () => readiness.Check()?.Code == RefusalCode.GridOverloaded);
        await runner.StopAsync(default);
    }

    private static void DoesNotStart(Func<object> start, string saying) =>
        Assert.Contains(saying, Assert.Throws<RelayStartException>(start).Message, StringComparison.Ordinal);
}
