using System.Text;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>A relay that answers with another key must not get a command to go on with that one.</summary>
public sealed class SharedKeyLookupTests : IDisposable
{
    private static readonly Hash256 Other = Hash256.Sha256("other"u8);

    private readonly VaultGridClient _client = VaultGridClient
        .Over(new VaultGridClientOptions { Address = new Uri("https://relay.invalid") }, new LyingRelay(), TimeProvider.System)
        .Value;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Answer_for_another_hash_is_refused()
    {
        Assert.Equal(Other, (await _client.SharedKeys.GetAsync(new KeyReference.Shared(Other), Cancel)).Value.Key);
        var asked = new KeyReference.Shared(Hash256.Sha256("vault"u8));
        Assert.Equal(RefusalCode.KeyUnknown, (await _client.SharedKeys.GetAsync(asked, Cancel)).Refusal?.Code);
    }

    [Fact]
    public async Task Key_of_another_name_is_not_found()
    {
        Assert.Single((await _client.SharedKeys.InUseAsync(new KeyReference.Named(KeyId.Parse("other")), Cancel)).Value);
        Assert.Empty((await _client.SharedKeys.InUseAsync(new KeyReference.Named(KeyId.Parse("vault")), Cancel)).Value);
    }

    public void Dispose() => _client.Dispose();

    private sealed class LyingRelay : HttpMessageHandler
    {
        private static readonly string Key = $$"""
            {"keyId":"other","key":"{{Other}}","kind":"taproot","state":"in-use","publicKey":"0x","clusters":[],"faulty":1,"holders":[],
             "version":1,"versionHash":"{{Other}}","history":[],"policy":"{{Other}}","policyDocument":"0x",
             "created":"2026-01-01T00:00:00Z","isRefreshDue":false}
            """;

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var isListing = request.RequestUri!.AbsolutePath.EndsWith("/shared-keys", StringComparison.Ordinal);
            var body = isListing ? $$"""{"items":[{{Key}}],"next":null}""" : Key;
            return Task.FromResult(new HttpResponseMessage { Content = new StringContent(body, Encoding.UTF8, "application/json") });
        }
    }
}
