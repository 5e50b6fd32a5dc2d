using VaultGrid.Chain;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>A chain as the wallet reaches it: its nodes, its assets, and what its addresses and accounts look like.</summary>
internal abstract class ChainLink(string name, string id, ChainSettings settings) : IDisposable
{
    private readonly IReadOnlyList<Asset> _assets = settings.Assets();

    public string Name => name;

    /// <summary>Such as <c>eip155:1</c>. Accounts are stored with it, so that a name that is given to another chain moves none.</summary>
    public string Id => id;

    public TimeSpan PollInterval => settings.PollInterval;

    public Asset Coin => _assets[0];

    /// <summary>The coin and the tokens. What administrators approved comes before the silo's settings.</summary>
    public IReadOnlyList<Asset> Assets(TokenBook approved) =>
    [
        .. approved.All.Where(token => token.Chain == settings.ChainId).Select(token => new Asset(token.Symbol, token.Decimals, token.Address)).OrderBy(token => token.Symbol, StringComparer.Ordinal)
            .Prepend(Coin).Concat(_assets).DistinctBy(asset => asset.Contract).DistinctBy(asset => asset.Symbol, StringComparer.OrdinalIgnoreCase),
    ];

    /// <summary>The one spelling of an address of this chain.</summary>
    public abstract Outcome<string> Spell(string address);

    /// <summary>The path of the first account of a key.</summary>
    public abstract string FirstPath(KeyKind kind);

    /// <summary>An account of a key of the grid, unless the key could not spend what is paid there.</summary>
    public abstract Outcome<AccountAddress> AddressOf(WalletKey key, DerivationPath path, ExtendedPublicKey extended);

    /// <summary>An account of a user's own key.</summary>
    public abstract Outcome<AccountAddress> AddressOf(string ownKey, DerivationPath path);

    /// <summary>The number of the newest block.</summary>
    public virtual Task<Outcome<ulong>> HeightAsync() => Task.FromResult<Outcome<ulong>>(0UL);

    /// <summary>The hash of the block at a height, spelled as in receipts; <c>chain.unknown</c> where the chain is shorter.</summary>
    public virtual Task<Outcome<string>> BlockHashAsync(ulong height) =>
        Task.FromResult<Outcome<string>>(new Refusal(RefusalCode.ChainUnknown, $"it has no block {height}"));

    public abstract IChainAccount Open(AccountLedger ledger);

    public abstract void Dispose();
}

/// <summary>Where an account is paid, and in Bitcoin what its other addresses are derived from.</summary>
internal sealed record AccountAddress(string Address, string? ExtendedKey = null);
