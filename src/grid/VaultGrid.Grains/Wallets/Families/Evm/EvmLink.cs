using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>An EVM chain.</summary>
internal sealed class EvmLink : BlockchainAdapter, IBalanceHistory
{
    private static readonly TimeSpan OpeningPatience = TimeSpan.FromSeconds(2);

    private readonly EvmChain _client;
    private readonly TimeProvider _time;
    private readonly SharedCall<Outcome<GasPrice>> _baseFee = new() { OnThreadPool = true };

    public EvmLink(string name, ChainSettings settings, TimeProvider time, HttpMessageHandler? handler = null)
        : base(name, settings, time)
    {
        (_client, _time) = (new(settings, time, handler), time);
    }

    public EvmChain Client => _client;

    // An account stores how many of its nonces are final.
    public override bool RemembersSpends => true;

    public override bool IsReadInOrder => false;

    public override TimeSpan LongestBlockTime => TimeSpan.FromMinutes(2);

    public override string? Unprofiled =>
        EvmProfile.Of(_client.Settings) is null
            ? $"{Id} has no profile that says what its blocks mean: set VaultGrid:Chains:{Name}:Profile to one of {EvmProfile.Names}"
            : null;

    public override IBalanceHistory BalanceHistory => this;

    public int MaxAddresses => _client.Settings.BalanceAddresses;

    public bool SponsorsFees => EvmProfile.Of(_client.Settings) is { SponsorsFees: true };

    public override string FirstImportedPath => "m/0/0";

    public override Task<Refusal?> CheckDecimalsAsync(AssetUnit token, CancellationToken cancellationToken) =>
        _client.CheckDecimalsAsync(Asset.Of(token.Symbol, token.Decimals, token.Contract), cancellationToken);

    public override Outcome<string> Spell(string address) => Family.ReadAddress(address);

    public override string FirstPath(KeyKind kind) =>
        (kind.Custody() == KeyCustody.Copied ? EvmPaths.FirstHardened : EvmPaths.FirstNonHardened).ToString();

    public override Outcome<AccountAddress> AddressOf(WalletKey key, DerivationPath path, ExtendedPublicKey extended) =>
        AddressUse
            .CheckEthereum(key.Kind, key.Policy, path)
            .Then(_ => key.Policy.CheckUse(SigningAlgorithm.EthereumTransaction, path))
            .Then<AccountAddress>(_ => new AccountAddress(EthereumAddress.Of(extended.PublicKey).ToString()));

    public override Outcome<OwnAccount> OwnAccountOf(string ownKey, string? path) =>
        DerivationPath
            .Parse(path ?? FirstPath(KeyKind.Bip32))
            .Then(parsed => Spell(ownKey).Then<OwnAccount>(address => new OwnAccount(parsed, new AccountAddress(address))));

    // An account opens without its chain, so slow nodes aren't waited for.
    public override async Task<ulong?> UsedNoncesAsync(string address)
    {
        var asked = _client.NonceAsync(EthereumAddress.Parse(address).Value);
        return await asked.EndsWithinAsync(OpeningPatience, _time, CancellationToken.None) && (await asked).Is(out var count, out _)
            ? count
            : null;
    }

    public override Task<ChainExamination> ExamineAsync() => _client.ExamineAsync();

    public override Task<Outcome<ulong>> HeightAsync() => _client.HeightAsync();

    public override Task<Outcome<ulong>> GlimpseHeightAsync() => _client.GlimpseHeightAsync();

    public override Task<Outcome<ulong>> FinalHeightAsync() => _client.FinalHeightAsync();

    public override async Task<Outcome<string>> BlockHashAsync(ulong height) =>
        (await _client.BlockHashAsync(height, CancellationToken.None)).Then<string>(hash => hash.ToString());

    /// <summary>The next block's base fee, asked once in a poll interval for all accounts.</summary>
    public Task<Outcome<GasPrice>> BaseFeeAsync() =>
        _baseFee.RunAsync(() => _client.BaseFeeAsync(), Freshness.NoOlderThan(PollInterval, _time));

    public override Task<Outcome<BlockActivity>> ActivityAsync(ulong height, bool isThorough, CancellationToken cancellationToken) =>
        _client.ReadActivityAsync(height, isThorough, cancellationToken);

    public override async Task<TransactionSenders> SendersAsync(string transaction, ChainBlock block, CancellationToken cancellationToken)
    {
        var trace = await _client.CallersAsync(transaction, cancellationToken);
        return deposit =>
        {
            EthereumAddress? token = deposit.Asset.Contract is { } contract ? EthereumAddress.Parse(contract).Value : null;
            var callers = trace?.Paying(EthereumAddress.Parse(deposit.Address).Value, token);
            return deposit.AllSenders().Concat(callers?.Select(caller => caller.ToString()) ?? [DepositSenders.Untold]);
        };
    }

    public override IEnumerable<(string Address, string Path)> OwnAddresses(WalletAccount account) => [(account.Address, account.Path)];

    public override Func<DerivationPath, ExtendedPublicKey, Outcome<string>> DepositAddresses(WalletAccount account, WalletKey key) =>
        (path, extended) => AddressOf(key, path, extended).Then<string>(found => found.Address);

    public override Task<Outcome<ChainHoldings>> HoldingsAsync(
        WalletAccount account,
        IAsyncEnumerable<string> depositAddresses,
        IReadOnlyList<AssetUnit> assets,
        IReadOnlyList<ulong> blocks,
        CancellationToken cancellationToken
    ) => new EvmHoldings(_client, depositAddresses.Prepend(account.Address), assets).SumAsync(blocks, cancellationToken);

    public override ISearchableAccount OpenAccount(AccountState state, ScreeningHolds screened) =>
        new EvmAccount(_client, this, state, screened, _time);

    public override Outcome<Transfer> WithBuilt(Transfer transfer, OrderPayment order, WalletAccount account) =>
        BuiltTransaction.AddTo(transfer, order, account);

    public override IChainGate CreateHeldFundsGuard(GateBooks books) => new EvmGate(this, books);

    public override ISweepChain CreateSweeper(SweepTerms terms, SweepPayments payments, SweepStores stores, TimeProvider time) =>
        new EvmSweeps(_client, this, terms, payments, stores, time);

    public Task<Outcome<List<UInt256>>> BalancesAsync(
        IReadOnlyList<string> addresses,
        ChainBlock block,
        CancellationToken cancellationToken
    ) =>
        _client.BalancesAfterAsync(
            addresses.Select(address => EthereumAddress.Parse(address).Value),
            block.Number,
            block.Hash,
            cancellationToken
        );

    public Task<Outcome<BlockActivity>> UntracedAsync(ulong block, CancellationToken cancellationToken) =>
        _client.UntracedActivityAsync(block, cancellationToken);

    public Task<Outcome<UInt256>> SumAsync(
        IEnumerable<string> addresses,
        AssetUnit asset,
        ulong block,
        CancellationToken cancellationToken
    ) =>
        _client.HoldingsAsync(
            [.. addresses.Select(address => EthereumAddress.Parse(address).Value)],
            Asset.Of(asset.Symbol, asset.Decimals, asset.Contract),
            BlockTag.At(block),
            cancellationToken
        );

    public async Task<Outcome<bool>> HasCodeAsync(string address, CancellationToken cancellationToken) =>
        (await _client.CodeAsync(EthereumAddress.Parse(address).Value, BlockTag.Latest, cancellationToken)).Then<bool>(code =>
            code.Length > 0
        );

    public override void Dispose() => _client.Dispose();
}
