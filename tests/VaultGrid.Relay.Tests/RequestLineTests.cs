using System.Net;
using System.Reflection;
using Microsoft.AspNetCore.Routing;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Released clients and relays rely on each method's request, so it changes only on purpose.</summary>
public sealed class RequestLineTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private static readonly (Type Interface, Func<IVaultGrid, object> Of)[] Interfaces =
    [
        (typeof(IVaultGrid), grid => grid),
        (typeof(ITrustGrid), grid => grid.Trusts),
        (typeof(ISharedKeyGrid), grid => grid.SharedKeys),
        (typeof(IEventFeed), grid => grid.Events),
        (typeof(IWebhooks), grid => grid.Webhooks),
        (typeof(IWallet), grid => grid.Wallet),
        (typeof(IClusterDoors), grid => grid.Doors),
    ];

    [Fact]
    public async Task Each_method_sends_its_frozen_request()
    {
        var lines = new List<string>();
        foreach (var (type, of) in Interfaces)
        {
            foreach (var method in type.GetMethods().Where(method => !method.IsSpecialName))
            {
                lines.Add(await SendAsync(method, of, sparse: false));
                lines.Add(await SendAsync(method, of, sparse: true));
            }
        }

        await FrozenText.AssertAsync("tests/VaultGrid.Relay.Tests/frozen/request-lines.txt", lines.Distinct());
    }

    [Fact]
    public void Only_the_listed_endpoints_admit_a_relay_for_itself() =>
        Assert.Equal(
            [
                "getGrid",
                "getAuthorities",
                "findKeyByHash",
                "getHolders",
                "getHoldersNow",
                "callInSession",
                "performPart",
                "reportCertificates",
                "getCertificate",
            ],
            EndpointsWith<OpenToRelays>()
        );

    [Fact]
    public void Only_the_authorities_stay_open_under_overdue_revocation_lists() =>
        Assert.Equal(["getAuthorities", "publishAuthorities"], EndpointsWith<BringsLists>());

    private IEnumerable<string> EndpointsWith<TMark>() =>
        fixture
            .Relay.Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.Where(endpoint => endpoint.Metadata.OfType<TMark>().Any() && !endpoint.Metadata.OfType<GrpcMethod>().Any())
            .Select(endpoint => endpoint.Metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName ?? endpoint.DisplayName!);

    private static async Task<string> SendAsync(MethodInfo method, Func<IVaultGrid, object> of, bool sparse)
    {
        var options = new VaultGridClientOptions
        {
            Address = new Uri("https://grid.invalid"),
            Retries = 1,
            RetryDelay = TimeSpan.FromMilliseconds(1),
        };
        var server = new UnavailableServer();
        using var client = VaultGridClient.Over(options, server, TimeProvider.System).Value;
        await (Task)method.Invoke(of(client), [.. method.GetParameters().Select(parameter => Argument(parameter, sparse))])!;

        var repeats = server.Requests.Count > 1 ? "" : " (not repeated)";
        return $"{method.DeclaringType!.Name}.{method.Name}: {Assert.Single(server.Requests.Distinct())}{repeats}";
    }

    private static object? Argument(ParameterInfo parameter, bool sparse) =>
        parameter.ParameterType == typeof(CancellationToken) ? CancellationToken.None
        : parameter.ParameterType == typeof(string) ? $"the-{parameter.Name}"
        : parameter.ParameterType == typeof(bool) ? !sparse
        : parameter.ParameterType == typeof(DerivationPath) ? DerivationPath.Parse("m/44'/60'/0'/0/7").Value
        : typeof(Filled)
            .GetMethod(sparse ? nameof(Filled.Sparse) : nameof(Filled.Of))!
            .MakeGenericMethod(parameter.ParameterType)
            .Invoke(null, []);

    /// <summary>Answers 503, after which a client repeats only what is idempotent.</summary>
    private sealed class UnavailableServer : HttpMessageHandler
    {
        public List<string> Requests { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var body = request.Content is { } content ? await content.ReadAsByteArrayAsync(cancellationToken) : null;
            var digest = body is null ? "" : $" body {Hash256.Sha256(body).ToString()[..18]}";
            Requests.Add($"{request.Method} {request.RequestUri!.PathAndQuery}{digest}");
            return new HttpResponseMessage(HttpStatusCode.ServiceUnavailable);
        }
    }
}
