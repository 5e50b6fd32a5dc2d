using System.Security.Cryptography;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model;
using VaultGrid.Model.Rules;

namespace VaultGrid.Testing;

/// <summary>The recommended set-up: a (3, 1) ECDSA key under a total, PostgreSQL, pins, a webhook, and a block a second.</summary>
public sealed class PayingGrid : IAsyncDisposable
{
    private static readonly ClusterId Cluster = new(1);

    private readonly Receiver _receiver = new();
    private int _accounts;

    public LocalVaultGrid Local { get; private set; } = null!;

    public LocalChain Chain => Local.Chain!;

    /// <summary>What the webhook got: the events of all payments.</summary>
    public Receiver.Inbox Inbox { get; private set; } = null!;

    public GridVerifier Verifier { get; private set; } = null!;

    public static async Task<PayingGrid> BringUpAsync(LocalGridOptions options, CancellationToken cancellationToken)
    {
        var grid = new PayingGrid();
        try
        {
            await grid.StartAsync(options, cancellationToken);
            return grid;
        }
        catch
        {
            await grid.DisposeAsync();
            throw;
        }
    }

    public static PaymentOrder Order(string id, string amount = "0.001") =>
        new()
        {
            Id = id,
            To = new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size)).ToString(),
            Amount = amount,
        };

    /// <summary>The account of a new key, from which the client pays up to 1 ETH by itself, and administrators any amount.</summary>
    public Task<WalletAccountStatus> OpenAsync(bool hasTotal, CancellationToken cancellationToken) =>
        OpenAsync(hasTotal, "permit transfer", cancellationToken);

    /// <summary>The same, with another permit for administrators.</summary>
    public async Task<WalletAccountStatus> OpenAsync(bool hasTotal, string approved, CancellationToken cancellationToken)
    {
        var name = KeyId.Parse($"hot-{++_accounts}");
        string[] permits = [$"permit transfer each 1 ETH {(hasTotal ? "total 900000 ETH in 1d " : "")}fee 0.1 ETH by local", approved];
        if (
            !PolicyToken.TryParse($"eip155:{Chain.ChainId}/coin ETH 18", out var coin)
            || !PathPattern.TryParse("m/44/60/0/0/*", out var paths)
        )
            throw new InvalidOperationException("A fixed text.");
        var policy = Local.Ceremony.Policy(name, 2, [SigningAlgorithm.EthereumTransaction], [paths]) with
        {
            Permissions = [KeyGrant.For(Local.Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules.Create(permits.Select(permit => PolicyRule.Understand(permit).Value), [coin], [], []).Value,
        };
        await Local.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Local.SharedKeys.Holders(nodes: 3, faulty: 1), cancellationToken);
        await Local.SynchroniseAsync(Cluster, cancellationToken);

        var opening = new AccountOpening
        {
            Name = name.ToString(),
            Chain = LocalVaultGrid.ChainName,
            Cluster = Cluster,
            KeyId = name,
        };
        var account = (await Local.Client.Wallet.OpenAccountAsync(opening, cancellationToken)).Value;
        var plenty = Chain.Settings().Assets()[0].ParseAmount("100000").Value;
        await Chain.FundAsync(EthereumAddress.Parse(account.Address).Value, plenty, cancellationToken);
        return account;
    }

    public async Task<OwnCallPayer> PayerAsync(IVaultGrid client, WalletAccountStatus account, CancellationToken cancellationToken) =>
        (await OwnCallPayer.OpenAsync(client, Local.Identity, account.Name, Verifier, cancellationToken)).Value;

    /// <summary>How many of an account's transactions are in blocks.</summary>
    public async Task<long> MinedAsync(WalletAccountStatus account, CancellationToken cancellationToken) =>
        (long)(await Chain.Client.NonceAsync(EthereumAddress.Parse(account.Address).Value, cancellationToken: cancellationToken)).Value;

    public async ValueTask DisposeAsync()
    {
        if (Local is not null)
            await Local.DisposeAsync();
        await _receiver.DisposeAsync();
    }

    private async Task StartAsync(LocalGridOptions options, CancellationToken cancellationToken)
    {
        await _receiver.StartAsync();
        options = options with
        {
            Postgres = options.Inside is null,
            Chain = new LocalChainOptions { BlockTime = TimeSpan.FromSeconds(1), MinesAtOnce = false },
            StepTimeout = TimeSpan.FromMinutes(2),
            Settings = new Dictionary<string, string>(options.Settings)
            {
                ["Logging:LogLevel:Default"] = "Warning",
                ["VaultGrid:Webhooks:PrivateNetworks:0"] = "127.0.0.1/32",
                ["VaultGrid:Webhooks:Authorities"] = _receiver.CertificateFile,
            },
        };
        Local = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, cancellationToken);
        Verifier = Local.NewVerifier();

        Inbox = _receiver.Open("payments");
        var webhook = new NewWebhook
        {
            Name = "payments",
            Url = Inbox.Url,
            Types = ["payment"],
        };
        _ = (await Local.Client.Webhooks.AddAsync(webhook, cancellationToken)).Value;
    }
}
