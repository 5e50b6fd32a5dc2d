using System.Text;
using Microsoft.Extensions.Hosting;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Sdk.Tests;

/// <summary>One grid of real processes for all tests, with anvil and a Bitcoin node. Blocks come with transactions, or on demand.</summary>
public sealed class WalletGrid : ProcessGrid, IAsyncLifetime
{
    public const string Treasury = "treasury";
    public const string Usdc = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    private static readonly string[] EvmTokens = ["eip155:31337/coin ETH 18", $"eip155:31337/{Usdc} USDC 6"];

    private IHost? _host;

    public BitcoinFaucet Bitcoin { get; } = new();

    /// <summary>The client's keys, under its pins.</summary>
    public KeyDirectory Keys => (_host ??= NewHost().Build()).Services.GetRequiredService<KeyDirectory>();

    public async ValueTask InitializeAsync()
    {
        await Bitcoin.InitializeAsync();
        var options = new LocalGridOptions
        {
            Postgres = true,
            Chain = new(),
            StepTimeout = TimeSpan.FromMinutes(3),
        };
        if (Bitcoin.Node.IsInstalled)
        {
            var settings = Bitcoin.Settings();
            settings.PollInterval = TimeSpan.FromMilliseconds(250);
            options = options.WithChain("regtest", settings);
        }

        Local = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse(Treasury), TimeProvider.System, Cancel);
        await Local.OpenFundedAccountAsync(Cluster, KeyId.Parse(Treasury), Cancel);
    }

    /// <summary>An account with 100 ETH and a million USDC, of a new key with <see cref="ProcessGrid.RulesFor"/>.</summary>
    /// <param name="screener">Who must clear all its payments, if somebody must.</param>
    /// <param name="reviewer">Who may decide in the screener's place. The name sorts before the other clients'.</param>
    public async Task<WalletAccountStatus> OpenAsync(TlsIdentity? screener = null, TlsIdentity? reviewer = null)
    {
        var name = KeyId.Parse(NewName());
        var rules = RulesFor(ClientName)
            .Select(rule => screener is null ? rule : $"{rule} screened by {screener.Certificate.Identity.Name}");
        var policy = Policy(name, SigningAlgorithm.EthereumTransaction, "m/44'/60'/0'/0/*", [.. rules], EvmTokens);
        if (screener is not null)
            policy = policy with { Permissions = [.. policy.Permissions, KeyGrant.For(screener.Certificate, KeyOperations.Sign)] };
        if (reviewer is not null)
            policy = policy with
            {
                Permissions = [KeyGrant.For(reviewer.Certificate, KeyOperations.Sign), .. policy.Permissions],
                Rules = policy.Rules!.WithReviewers([reviewer.Certificate.Identity.Name]).Value,
            };
        await Local.CreateKeyAsync(Cluster, policy, Cancel);
        return await Local.OpenFundedAccountAsync(Cluster, name, Cancel);
    }

    /// <summary>A new shared key for Ethereum at (3,1), without an account. The rules may name ETH and USDC.</summary>
    public async Task<KeyId> CreateSharedAsync(params string[] rules)
    {
        var name = KeyId.Parse(NewName());
        var policy = Policy(name, SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/*", rules, EvmTokens);
        await Local.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Local.SharedKeys.Holders(3, 1), Cancel);
        return name;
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

    /// <summary>Has the first administrator freeze an account's key.</summary>
    public async Task<KeyFreeze> FreezeAsync(WalletAccountStatus account)
    {
        var admin = Local.Ceremony.Admins[0];
        var passphrase = (await File.ReadAllTextAsync(Local.Ceremony.PassphraseFile, Cancel)).TrimEnd();
        using var secret = SecretBytes.Take(Encoding.UTF8.GetBytes(passphrase));
        using var key = SigningKeyFile.Read(admin.KeyFile, secret).Value;
        var draft = new KeyFreeze(account.Key!.Value, new FreezeMark(Client: null, Round: 0), "the backend has leaked");
        var freeze = Approver.Freeze(draft, admin.Certificate, key).Value;
        await Local.Client.FreezeKeyAsync(Cluster, freeze.Key, FreezeSubmission.Of(freeze), Cancel).Must();
        return freeze;
    }

    public async ValueTask DisposeAsync()
    {
        _host?.Dispose();
        if (Local is not null)
            await Local.DisposeAsync();
        await Bitcoin.DisposeAsync();
    }
}
