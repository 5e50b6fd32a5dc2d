using VaultGrid.Chain;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>A chain as the wallet reaches it: its nodes, its assets, and what its addresses and accounts look like.</summary>
internal abstract class ChainLink : IDisposable
{
    private const int UsualConfirmations = 6;

    private readonly ChainSettings _settings;
    private readonly IReadOnlyList<Asset> _assets;

    protected ChainLink(string name, ChainSettings settings, TimeProvider time)
    {
        (Name, Id, _settings, _assets) = (name, settings.ChainName().Value, settings, settings.Assets());
        Family = ChainFamilies.Of(Id).Value;
        Watch = new ChainWatch(this, time);
        Checker = new ChainChecker(this, time);
    }

    public string Name { get; }

    /// <summary>Such as <c>eip155:1</c>. Accounts are stored with it, so that a name that is given to another chain moves none.</summary>
    public string Id { get; }

    public ChainFamily Family { get; }

    public ChainWatch Watch { get; }

    public ChainChecker Checker { get; }

    public TimeSpan PollInterval => _settings.PollInterval;

    public TimeSpan ReconcileEvery => _settings.ReconcileEvery;

    public bool MakesBlocksOnDemand => _settings.BlocksOnDemand is true;

    /// <summary>A healthy chain hardly ever goes for so long without a block.</summary>
    public abstract TimeSpan LongestBlockTime { get; }

    public Asset Coin => _assets[0];

    public bool WantsTraces => _settings.Traces;

    /// <summary>
    /// True where an account remembers what its final payments used up. Otherwise nodes that lack a final block would offer that again, so
    /// no payment is made while finality is in doubt.
    /// </summary>
    public abstract bool RemembersSpends { get; }

    /// <summary>True where a block is understood only after all before it, because it spends coins that they made.</summary>
    public abstract bool IsReadInOrder { get; }

    /// <summary>Why it isn't known what this chain's blocks mean; null where it is.</summary>
    public virtual string? Unprofiled => null;

    /// <summary>Null where blocks prove all that they move.</summary>
    public virtual IBalanceHistory? BalanceHistory => null;

    /// <summary>Null where a rescan can't do without the blocks.</summary>
    public virtual IPrunedHistory? PrunedHistory => null;

    /// <summary>The path of the first account of a key whose <c>m</c> is an imported account.</summary>
    public abstract string FirstImportedPath { get; }

    /// <summary>After how many blocks, counting its own, a transaction is final where the chain finalises none itself.</summary>
    protected ulong Confirmations => (ulong)(_settings.Confirmations ?? UsualConfirmations);

    /// <summary>The coin and the tokens. What administrators approved comes before the silo's settings.</summary>
    public ChainAssets Assets(TokenBook approved) =>
        new(
            Family,
            approved
                .All.Where(token => token.ChainName == Id)
                .OrderBy(token => token.Symbol, StringComparer.Ordinal)
                .ThenBy(token => token.Contract, StringComparer.Ordinal)
                .Select(token => Asset.Of(token.Symbol, token.Decimals, token.Contract))
                .Prepend(Coin)
                .Concat(_assets)
        );

    /// <summary>Null where a token's contract has the declared decimals or tells none; <c>chain.mismatch</c> where it has others.</summary>
    public abstract Task<Refusal?> CheckDecimalsAsync(AssetUnit token, CancellationToken cancellationToken);

    /// <summary>The one spelling of an address of this chain.</summary>
    public abstract Outcome<string> Spell(string address);

    /// <summary>The path of the first account of a key.</summary>
    public abstract string FirstPath(KeyKind kind);

    /// <summary>An account of a key of the grid, unless the key could not spend what is paid there.</summary>
    public abstract Outcome<AccountAddress> AddressOf(WalletKey key, DerivationPath path, ExtendedPublicKey extended);

    /// <summary>An account of a user's own key, as the user gave key and path.</summary>
    public abstract Outcome<OwnAccount> OwnAccountOf(string ownKey, string? path);

    /// <summary>How many nonces an address has used; null where the chain has none, or the nodes don't tell.</summary>
    public virtual Task<ulong?> UsedNoncesAsync(string address) => Task.FromResult<ulong?>(null);

    /// <summary>Tries all that the wallet needs at each node. Callers share that through <see cref="Checker"/>.</summary>
    public abstract Task<ChainExamination> ExamineAsync();

    /// <summary>The number of the newest block.</summary>
    public abstract Task<Outcome<ulong>> HeightAsync();

    /// <summary>The same from fewer calls, and less certain: a hint that there is a new block.</summary>
    public abstract Task<Outcome<ulong>> GlimpseHeightAsync();

    /// <summary>The number of the newest final block.</summary>
    public virtual async Task<Outcome<ulong>> FinalHeightAsync() =>
        (await Watch.HeadAsync()).Then<ulong>(head => head.Block.Number - Math.Min(head.Block.Number, Confirmations - 1));

    /// <summary>The hash of the block at a height, spelled as in receipts; <c>chain.unknown</c> where the chain is shorter.</summary>
    public abstract Task<Outcome<string>> BlockHashAsync(ulong height);

    /// <summary>What can be read of all that a block moves. A thorough reading takes more calls for what the nodes fail to give.</summary>
    public abstract Task<Outcome<BlockActivity>> ActivityAsync(ulong height, bool isThorough, CancellationToken cancellationToken);

    /// <summary>Asks the nodes who paid in a transaction. What they fail to tell is <see cref="DepositSenders.Untold"/>.</summary>
    public abstract Task<TransactionSenders> SendersAsync(string transaction, ChainBlock block, CancellationToken cancellationToken);

    /// <summary>The addresses that make up an account's own balance.</summary>
    public abstract IEnumerable<(string Address, string Path)> OwnAddresses(WalletAccount account);

    /// <summary>Spells an account's deposit addresses, and refuses those from which its key could not spend.</summary>
    public abstract Func<DerivationPath, ExtendedPublicKey, Outcome<string>> DepositAddresses(WalletAccount account, WalletKey key);

    /// <summary>What all addresses of an account hold: at the first of these blocks that the nodes can tell, or at their newest.</summary>
    public abstract Task<Outcome<ChainHoldings>> HoldingsAsync(
        WalletAccount account,
        IAsyncEnumerable<string> depositAddresses,
        IReadOnlyList<AssetUnit> assets,
        IReadOnlyList<ulong> blocks,
        CancellationToken cancellationToken
    );

    /// <summary>Adds the transaction that the caller built to its transfer. They must agree: statements show the transfer.</summary>
    public virtual Outcome<Transfer> WithBuilt(Transfer transfer, OrderPayment order, WalletAccount account) =>
        new Refusal(RefusalCode.InputMalformed, $"on {Id} the wallet builds every transaction itself: give the order none");

    /// <summary>Why this chain's deposits can't be swept as ordered; null where they can.</summary>
    public virtual string? SweepFault(OrderSweeps order) => null;

    public abstract void Dispose();
}

/// <summary>Where an account is paid, and in Bitcoin what its other addresses are derived from.</summary>
internal sealed record AccountAddress(string Address, string? ExtendedKey = null);

/// <summary>An account of a user's own key, with the fingerprint by which its signer finds the key.</summary>
internal sealed record OwnAccount(DerivationPath Path, AccountAddress Address, uint? MasterFingerprint = null);
