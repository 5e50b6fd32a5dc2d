using System.Security.Cryptography;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>What a custody desk has set up: rules, accounts, pins, and the certificates of its programs.</summary>
internal sealed class Desk : IDisposable
{
    public const string Hot = "hot";
    public const string Treasury = "treasury";

    private (int Foundings, GridVerifier Verifier)? _pinned;

    public Desk(Estate estate, SimulatedChain chain, Setup setup, Dice dice)
    {
        (Estate, Chain) = (estate, chain);
        (Backend, Screener) = (NewIdentity("backend"), NewIdentity("screen"));
        Reviewer = setup.IsScreened ? NewIdentity("carol") : null;
        Grid = estate.Home.GridFor(Backend.Certificate.Identity, World.Clock);
        OwnKey = setup.HasOwnKey ? PrivateKey.Take(RandomNumberGenerator.GetBytes(32)).Value : null;
        IsScreened = setup.IsScreened || (setup is { HasOwnKey: false, HasTotal: false } && dice.OneIn(4));
        Total = setup.HasTotal || (setup is { HasOwnKey: false, IsScreened: false } && dice.OneIn(5)) ? 4 : null;
    }

    public Estate Estate { get; }

    public World World => Estate.World;

    public SimulatedChain Chain { get; }

    public TlsIdentity Backend { get; }

    public TlsIdentity Screener { get; }

    /// <summary>Null unless the seed makes the wallet a screened one.</summary>
    public TlsIdentity? Reviewer { get; }

    /// <summary>The grid as the backend calls it.</summary>
    public IVaultGrid Grid { get; }

    /// <summary>The key of its one account, where the backend signs by itself.</summary>
    public PrivateKey? OwnKey { get; }

    public bool IsScreened { get; }

    /// <summary>How many coins the backend's own calls may pay in a day.</summary>
    public int? Total { get; }

    public IReadOnlyList<string> Accounts => OwnKey is null ? [Hot, Treasury] : [Hot];

    public GridVerifier Verifier
    {
        get
        {
            if (_pinned?.Foundings != Estate.Foundings)
                _pinned = (Estate.Foundings, NewVerifier());
            return _pinned!.Value.Verifier;
        }
    }

    public IReadOnlyList<string> Rules
    {
        get
        {
            var (coin, screened) = (Chain.Coin, IsScreened ? " screened by screen" : "");
            var (total, byBackend) = (Total is null ? "" : $" total {Total} {coin} in 1d", $"fee 0.01 {coin} by backend");
            string[] sweeps = Chain.IsBitcoin ? [] : [$"permit transfer to {PathOf(Hot)} from m/44/60/0/0/* {byBackend}"];
            return
            [
                .. sweeps,
                $"permit transfer to self {byBackend}",
                $"permit transfer of {coin}{total} {byBackend}{screened}",
                $"permit transfer{screened}",
            ];
        }
    }

    public KeyPolicy FirstPolicy() =>
        TestGrid.Policy(KeptKey.Name, 2, Estate.Admins.Papers.Admins, null, "m/44/60/*/0/*", "m/84/1/*/*/*") with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
            Permissions =
            [
                .. new[] { Backend, Reviewer, Screener }
                    .OfType<TlsIdentity>()
                    .Select(client => KeyGrant.For(client.Certificate, KeyOperations.Sign)),
            ],
            Rules = PolicyRules
                .Create(
                    Rules.Select(rule => PolicyRule.Understand(rule).Value),
                    [new(Chain.Id, "coin", Chain.Coin, Chain.Decimals)],
                    [],
                    []
                )
                .Value.WithDepositScreener(IsScreened ? "screen" : null)
                .Value.WithReviewers(Reviewer is null ? [] : ["carol"])
                .Value.WithBlockedBelow(Reviewer is null ? [] : [new("2", Chain.Coin)])
                .Value.WithScreenedSweeps(true),
        };

    public AccountOpening OpeningOf(string account)
    {
        var opening = new AccountOpening { Name = account, Chain = SimulatedChain.Name };
        return OwnKey is null
            ? opening with
            {
                Cluster = Estate.Home.Cluster,
                KeyId = KeptKey.Name,
                Path = PathOf(account),
            }
            : opening with
            {
                OwnKey = EthereumAddress.Of(OwnKey.PublicKey).ToString(),
            };
    }

    /// <summary>Repeats work until it gets through, ever more slowly.</summary>
    public async Task InsistAsync(Func<Task> work, Action<string> onSetback)
    {
        for (var pause = 1.0; await work().WhyNot() is { } why; pause = Math.Min(1.3 * pause, 30))
        {
            onSetback(why);
            await World.SleepAsync(pause);
        }
    }

    public void Dispose()
    {
        Backend.Dispose();
        Screener.Dispose();
        Reviewer?.Dispose();
        OwnKey?.Dispose();
    }

    private string PathOf(string account)
    {
        var number = account switch
        {
            Hot => 0,
            Treasury => 1,
            _ => 2,
        };
        return Chain.IsBitcoin ? $"m/84/1/{number}" : $"m/44/60/{number}/0/0";
    }

    private GridVerifier NewVerifier()
    {
        var trusted = TrustedAuthorities.Of(Estate.Admins.Authorities, World.Clock.GetUtcNow()).Value;
        return new GridVerifier(Grid, new GridPins(PinSet.Of(Estate.Admins.Papers.AdminPolicy.Hash())), new(trusted), World.Clock);
    }

    private TlsIdentity NewIdentity(string name)
    {
        var papers = Estate.Admins.Papers;
        var client = papers.Leaf(papers.RelayCa, CertificateIdentity.Client(name).Value);
        return TlsIdentity.FromPem(PemEncoding.WriteString("CERTIFICATE", client.Der), client.Key.ExportPkcs8PrivateKeyPem(), []).Value;
    }
}
