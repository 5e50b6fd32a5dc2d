using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using VaultGrid.Model.Rules;

namespace VaultGrid.Sdk.Tests;

/// <summary>One grid of real processes with anvil, for all tests: what <c>vaultgrid grid up --chain --nodes 1</c> starts.</summary>
public sealed class WalletGrid : IAsyncLifetime
{
    public const string Treasury = "treasury";
    public const string Usdc = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    private static readonly ClusterId Cluster = new(1);

    public LocalVaultGrid Local { get; private set; } = null!;

    /// <summary>The variables that <c>grid up</c> prints.</summary>
    public Dictionary<string, string?> Variables() =>
        new()
        {
            ["VAULTGRID_GRID"] = Local.Address.GetLeftPart(UriPartial.Authority),
            ["VAULTGRID_AUTHORITIES"] = Local.Ceremony.AuthoritiesFile,
            ["VAULTGRID_CLIENT_CERT"] = Local.Ceremony.ClientCertificateFile,
            ["VAULTGRID_CLIENT_KEY"] = Local.Ceremony.ClientKeyFile,
            ["VAULTGRID_PASSPHRASE_FILE"] = Local.Ceremony.PassphraseFile,
            [GridPins.Variable] = Local.Ceremony.PinsFile,
        };

    public async ValueTask InitializeAsync()
    {
        var options = new LocalGridOptions
        {
            Nodes = 1,
            Chain = new() { BlockTime = TimeSpan.FromMilliseconds(500) },
            StepTimeout = TimeSpan.FromMinutes(3),
        };
        Local = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse(Treasury), TimeProvider.System, Cancel);
        await Local.OpenFundedAccountAsync(Cluster, KeyId.Parse(Treasury), Cancel);
    }

    /// <summary>A host with those variables, and other settings on top.</summary>
    public HostApplicationBuilder NewHost(params (string Key, string? Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(Variables());
        builder.Configuration.AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create(setting.Key, setting.Value)));
        builder.Services.AddVaultGrid();
        return builder;
    }

    /// <summary>
    /// An account with 100 ETH and a million USDC, of a new key. Its rules permit the client's own calls up to 5 of each.
    /// </summary>
    public async Task<WalletAccountStatus> OpenAsync()
    {
        var name = KeyId.Parse(NewName());
        var client = Local.Identity.Certificate;
        string[] rules =
        [
            "permit transfer",
            $"permit transfer each 5 ETH fee 1 ETH by {client.Identity.Name}",
            $"permit transfer each 5 USDC fee 1 ETH by {client.Identity.Name}",
        ];
        Assert.True(PolicyToken.TryParse("eip155:31337/coin ETH 18", out var ether));
        Assert.True(PolicyToken.TryParse($"eip155:31337/{Usdc} USDC 6", out var dollars));
        var policy = Local.DefaultPolicy(name) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Permissions = [KeyGrant.For(client, KeyOperations.Sign)],
            Rules = PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [ether, dollars], [], []).Value,
        };
        await Local.CreateKeyAsync(Cluster, policy, Cancel);
        return await Local.OpenFundedAccountAsync(Cluster, name, Cancel);
    }

    /// <summary>Has a quorum of administrators approve a request.</summary>
    public async Task ApproveAsync(RequestId id)
    {
        var filed = await UntilAsync("the request", async () =>
            (await Local.Client.GetRequestAsync(id, Cancel)).Is(out var found, out _) ? found : null
        );
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        foreach (var approval in Local.Ceremony.Admins.Take(2).Select(admin => admin.Approve(request)))
            await Local.Client.ApproveAsync(id, new(approval.Certificate, approval.Signature), Cancel).Must();
    }

    public ValueTask DisposeAsync() => Local?.DisposeAsync() ?? ValueTask.CompletedTask;
}
