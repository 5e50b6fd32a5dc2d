using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Simulation;

/// <summary>What a custody desk has set up: chains, accounts, pins, and the certificates of its programs.</summary>
internal sealed class Desk : IDisposable
{
    private (int PinResets, GridVerifier Verifier)? _pinned;

    public Desk(Estate estate)
    {
        Estate = estate;
        var dice = World.Dice.For("setup");
        Feature[] families = [Feature.Evm, Feature.Bitcoin];
        Chains = [.. families.Where(Setup.Has).Select(family => new SimulatedChain(estate, family == Feature.Bitcoin, dice))];
        estate.Home.Configure += services =>
            services.AddKeyedSingleton<HttpMessageHandler>(WalletComposition.Section, (silo, _) =>
                new ChainWire(World, silo.GetRequiredService<TimeProvider>(), Chains)
            );

        string[] names = Setup.Has(Feature.Treasury) ? ["hot", "treasury"] : ["hot"];
        PayingAccounts =
        [
            .. Chains.SelectMany(chain =>
                names.Select((name, number) => new Account(chain.IsBitcoin ? $"{name}-btc" : name, chain, number))
            ),
        ];
        Gas = Setup.Has(Feature.Token) ? new Account("gas", Chains[0], number: 3) : null;
        Payees = new Payees(World);

        (Backend, Screener) = (NewIdentity("backend"), NewIdentity("screen"));
        Reviewer = IsScreened ? NewIdentity("carol") : null;
        Grid = estate.Home.GridFor(Backend.Certificate.Identity, World.Clock);
        OwnKey = Setup.Has(Feature.OwnKey) ? PrivateKey.Take(RandomNumberGenerator.GetBytes(32)).Value : null;
    }

    public Estate Estate { get; }

    public World World => Estate.World;

    public Setup Setup => Estate.Setup;

    /// <summary>The EVM chain comes first.</summary>
    public IReadOnlyList<SimulatedChain> Chains { get; }

    public IReadOnlyList<Account> PayingAccounts { get; }

    public IReadOnlyList<Account> HotAccounts => [.. PayingAccounts.Where(account => account.IsHot)];

    /// <summary>The hot account of the first chain.</summary>
    public Account Hot => PayingAccounts[0];

    /// <summary>Pays the fees of the token's sweeps.</summary>
    public Account? Gas { get; }

    public IReadOnlyList<Account> Accounts => Gas is null ? PayingAccounts : [.. PayingAccounts, Gas];

    public Payees Payees { get; }

    public TlsIdentity Backend { get; }

    public TlsIdentity Screener { get; }

    /// <summary>Null without screening.</summary>
    public TlsIdentity? Reviewer { get; }

    /// <summary>The grid as the backend calls it.</summary>
    public IVaultGrid Grid { get; }

    /// <summary>The key of its one account, where the backend signs by itself.</summary>
    public PrivateKey? OwnKey { get; }

    public bool IsScreened => Setup.Has(Feature.Screening);

    public GridVerifier Verifier
    {
        get
        {
            if (_pinned?.PinResets != Estate.PinResets)
                _pinned = (Estate.PinResets, Estate.NewVerifier(Grid));
            return _pinned!.Value.Verifier;
        }
    }

    public async Task<WalletAccountStatus> OpenAsync(Account account)
    {
        var opening = new AccountOpening { Name = account.Name, Chain = account.Chain.Name };
        opening = OwnKey is null
            ? opening with
            {
                Cluster = Estate.Home.Cluster,
                KeyId = KeptKey.Name,
                Path = account.Path,
            }
            : opening with
            {
                OwnKey = EthereumAddress.Of(OwnKey.PublicKey).ToString(),
            };
        var opened = await Estate.Home.Grid.Wallet.OpenAccountAsync(opening, default).OrSetback();
        account.Address = opened.Address;
        return opened;
    }

    public void Dispose()
    {
        Backend.Dispose();
        Screener.Dispose();
        Reviewer?.Dispose();
        OwnKey?.Dispose();
    }

    private TlsIdentity NewIdentity(string name)
    {
        var papers = Estate.Admins.Papers;
        var client = papers.Leaf(papers.RelayCa, CertificateIdentity.Client(name).Value);
        return TlsIdentity.FromPem(PemEncoding.WriteString("CERTIFICATE", client.Der), client.Key.ExportPkcs8PrivateKeyPem(), []).Value;
    }
}
