using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Rules;

namespace VaultGrid.Sdk.Tests;

/// <summary>One grid of real processes for all tests, with anvil and a Bitcoin node. Blocks come with transactions, or on demand.</summary>
public sealed class WalletGrid : IAsyncLifetime
{
    public const string Treasury = "treasury";
    public const string Usdc = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    private const string ClientName = "local";
    private const int Quorum = 2;

    private static readonly ClusterId Cluster = new(1);

    private IHost? _host;

    public LocalVaultGrid Local { get; private set; } = null!;

    public BitcoinFaucet Bitcoin { get; } = new();

    /// <summary>The client's keys, under its pins.</summary>
    public KeyDirectory Keys => (_host ??= NewHost().Build()).Services.GetRequiredService<KeyDirectory>();

    /// <summary>Rules that permit what is approved, and a client's own calls up to 5 ETH or USDC.</summary>
    public static string[] RulesFor(string client) =>
        ["permit transfer", $"permit transfer each 5 ETH fee 1 ETH by {client}", $"permit transfer each 5 USDC fee 1 ETH by {client}"];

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
        await Bitcoin.InitializeAsync();
        var options = new LocalGridOptions { Chain = new(), StepTimeout = TimeSpan.FromMinutes(3) };
        if (Bitcoin.Node.IsInstalled)
        {
            var settings = Bitcoin.Settings();
            settings.PollInterval = TimeSpan.FromMilliseconds(250);
            options = options.WithChain("regtest", settings);
        }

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

    /// <summary>An account with 100 ETH and a million USDC, of a new key with <see cref="RulesFor"/>.</summary>
    /// <param name="screener">Who must clear all its payments, if somebody must.</param>
    public async Task<WalletAccountStatus> OpenAsync(TlsIdentity? screener = null)
    {
        var name = KeyId.Parse(NewName());
        string[] tokens = ["eip155:31337/coin ETH 18", $"eip155:31337/{Usdc} USDC 6"];
        var rules = RulesFor(ClientName)
            .Select(rule => screener is null ? rule : $"{rule} screened by {screener.Certificate.Identity.Name}");
        var policy = Policy(name, SigningAlgorithm.EthereumTransaction, "m/44'/60'/0'/0/*", [.. rules], tokens);
        if (screener is not null)
            policy = policy with { Permissions = [.. policy.Permissions, KeyGrant.For(screener.Certificate, KeyOperations.Sign)] };
        await Local.CreateKeyAsync(Cluster, policy, Cancel);
        return await Local.OpenFundedAccountAsync(Cluster, name, Cancel);
    }

    /// <summary>An account with three coins of 1 BTC, of a new key that permits what is approved, and the client's own calls.</summary>
    public async Task<WalletAccountStatus> OpenBitcoinAsync(KeyKind kind)
    {
        Bitcoin.Node.Need();
        var name = KeyId.Parse(NewName());
        var policy = Policy(
            name,
            SigningAlgorithm.BitcoinTransaction,
            kind.IsShared() ? "m/86/1/0/*/*" : "m/84'/1'/0'/*/*",
            ["permit transfer", $"permit transfer each 5 BTC fee 0.1 BTC by {ClientName}"],
            ["bitcoin:regtest/coin BTC 8"]
        );
        if (kind.IsShared())
            await Local.SharedKeys.GenerateAsync(policy, kind, Local.SharedKeys.Holders(3, 1), Cancel);
        else
            await Local.CreateKeyAsync(Cluster, policy, Cancel);
        var opening = new AccountOpening
        {
            Name = name.ToString(),
            Chain = "regtest",
            Cluster = Cluster,
            KeyId = name,
        };
        var account = await Local.Client.Wallet.OpenAccountAsync(opening, Cancel).Must();
        await Bitcoin.FundAsync(BitcoinAddress.Parse(account.Address).Value.Script, 100_000_000, 100_000_000, 100_000_000);
        return await Wait.ForAsync("its coins", async () =>
            (await Local.Client.Wallet.GetBalancesAsync(account.Name, Cancel)).Is(out var page, out _) && page.Items[0].Available == "3"
                ? account
                : null
        );
    }

    /// <summary>A new key of a family without a wallet, at its usual paths. The rules name the family's coin.</summary>
    /// <param name="family">The family.</param>
    /// <param name="kind">The key's kind.</param>
    /// <param name="screener">Whom the rules name behind <c>screened by</c>, if anybody.</param>
    /// <param name="lines">Rules, and tokens without their word.</param>
    public async Task<KeyId> CreateAsync(SignOnlyFamily family, KeyKind kind, TlsIdentity? screener, params string[] lines)
    {
        var (name, isRule) = (KeyId.Parse(NewName()), lines.ToLookup(line => line.StartsWith("permit", StringComparison.Ordinal)));
        string[] tokens = [$"{family.Chain}/coin {family.Coin} {family.CoinDecimals}", .. isRule[false]];
        var policy = Policy(name, family.TransactionAlgorithm, family.PatternOf(!kind.IsShared()), [.. isRule[true]], tokens);
        if (screener is not null)
            policy = policy with { Permissions = [.. policy.Permissions, KeyGrant.For(screener.Certificate, KeyOperations.Sign)] };
        if (kind.IsShared())
            await Local.SharedKeys.GenerateAsync(policy, kind, Local.SharedKeys.Holders(3, 1), Cancel);
        else
            await Local.CreateKeyAsync(Cluster, policy, Cancel);
        return name;
    }

    /// <summary>Has a quorum of administrators approve a request.</summary>
    public async Task ApproveAsync(RequestId id)
    {
        var filed = await Wait.ForAsync("the request", async () =>
            (await Local.Client.GetRequestAsync(id, Cancel)).Is(out var found, out _) ? found : null
        );
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        foreach (var approval in Local.Ceremony.Admins.Take(Quorum).Select(admin => admin.Approve(request)))
            await Local.Client.ApproveAsync(id, new(approval.Certificate, approval.Signature), Cancel).Must();
    }

    public async ValueTask DisposeAsync()
    {
        _host?.Dispose();
        if (Local is not null)
            await Local.DisposeAsync();
        await Bitcoin.DisposeAsync();
    }

    private KeyPolicy Policy(KeyId name, SigningAlgorithm algorithm, string path, string[] rules, string[] tokens)
    {
        Assert.True(PathPattern.TryParse(path, out var pattern));
        var named = tokens.Select(line => PolicyToken.TryParse(line, out var token) ? token : throw new FormatException(line));
        return Local.Ceremony.Policy(name, Quorum, [algorithm], [pattern]) with
        {
            Permissions = [KeyGrant.For(Local.Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [.. named], [], []).Value,
        };
    }
}
