using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>A network of Bitcoin.</summary>
internal sealed class BitcoinLink(string name, ChainSettings settings, TimeProvider time, HttpMessageHandler? handler = null)
    : BlockchainAdapter(name, settings, time),
        IPrunedHistory
{
    private readonly BitcoinChain _client = new(settings, time, handler);
    private readonly TimeProvider _time = time;
    private readonly BitcoinNetwork _network = settings.Network!.Value;

    // An account keeps no list of its spent coins.
    public override bool RemembersSpends => false;

    public override bool IsReadInOrder => true;

    // Blocks come by chance, and twelve times their mean distance passes about once in three years.
    public override TimeSpan LongestBlockTime => TimeSpan.FromHours(2);

    public override IPrunedHistory PrunedHistory => this;

    public override string FirstImportedPath => "m";

    private RecentSpends Recent => field ??= new(_client, Confirmations);

    public override Task<Refusal?> CheckDecimalsAsync(AssetUnit token, CancellationToken cancellationToken) =>
        Task.FromResult<Refusal?>(new(RefusalCode.InputUnsupported, $"{Id} has no tokens"));

    public override Outcome<string> Spell(string address) =>
        WrittenAddress
            .ReadBitcoin(address)
            .Then<string>(parsed =>
                Fits(parsed.Network)
                    ? BitcoinAddress.Of(parsed.Script, _network)!.ToString()
                    : new Refusal(
                        RefusalCode.InputMalformed,
                        $"{parsed} is an address on {parsed.Network.Name()}, and the account is on {_network.Name()}"
                    )
            );

    public override string FirstPath(KeyKind kind)
    {
        var coin = _network == BitcoinNetwork.Mainnet ? 0 : 1;
        var purpose = kind.Signs(SigningAlgorithm.EcdsaSecp256k1) ? 84 : 86;
        return kind.Custody() == KeyCustody.Copied ? $"m/{purpose}'/{coin}'/0'" : $"m/{purpose}/{coin}/0";
    }

    // Of what is received, and of change.
    public override Outcome<AccountAddress> AddressOf(WalletKey key, DerivationPath path, ExtendedPublicKey extended) =>
        AccountAt(path, extended, key.ImportedPath)
            .Then(account =>
                AddressUse
                    .Check(key.Kind, key.Policy, path.Child(0).Child(0), account.Type)
                    .Then(_ => key.Policy.CheckUse(SigningAlgorithm.BitcoinTransaction, path.Child(1).Child(0)))
                    .Then(_ => AddressOf(account))
            );

    public override Outcome<OwnAccount> OwnAccountOf(string ownKey, string? path)
    {
        DerivationPath? given = null;
        if (path is not null && !DerivationPath.Parse(path).Is(out given, out var refusal))
            return refusal;
        if (!ExportedKey.From(ownKey, given).Is(out var own, out refusal))
            return refusal;
        if (own.Path is not { } origin)
        {
            return new Refusal(
                RefusalCode.InputMalformed,
                $"the key doesn't say which addresses its holder signs for: give its origin or its path, such as {FirstPath(KeyKind.Bip32)}"
            );
        }

        return AccountAt(origin, own.Key, importedPath: null)
            .Then(AddressOf)
            .Then<OwnAccount>(address => new OwnAccount(origin, address, own.MasterFingerprint));
    }

    public override Task<ChainExamination> ExamineAsync() => _client.ExamineAsync();

    public override Task<Outcome<ulong>> HeightAsync() => _client.HeightAsync();

    public override Task<Outcome<ulong>> GlimpseHeightAsync() => _client.GlimpseHeightAsync();

    public override Task<Outcome<string>> BlockHashAsync(ulong height) => _client.BlockHashAsync(height);

    public override Task<Outcome<BlockActivity>> ActivityAsync(ulong height, bool isThorough, CancellationToken cancellationToken) =>
        _client.ActivityAsync(height, cancellationToken);

    public override async Task<TransactionSenders> SendersAsync(string transaction, ChainBlock block, CancellationToken cancellationToken)
    {
        if ((await _client.SendersAsync(transaction, block.Hash, cancellationToken)).Is(out var senders, out var refusal))
            return _ => senders;

        // Nodes that forbid the method, or have pruned the block, leave what the block showed.
        return deposit =>
            refusal.Code == RefusalCode.ChainRefused ? deposit.Senders ?? [] : deposit.AllSenders().Append(DepositSenders.Untold);
    }

    public override IEnumerable<(string Address, string Path)> OwnAddresses(WalletAccount account)
    {
        var opened = AccountOf(account);
        foreach (var branch in (uint[])[0, 1])
        {
            var parent = opened.Key.Derive(branch).Value;
            for (var index = 0u; index < _client.Settings.Addresses; index++)
            {
                var address = opened.Type.AddressOf(parent.Derive(index).Value.PublicKey, _network);
                yield return (address.ToString(), opened.Path.Child(branch).Child(index).ToString());
            }
        }
    }

    public override Func<DerivationPath, ExtendedPublicKey, Outcome<string>> DepositAddresses(WalletAccount account, WalletKey key)
    {
        var type = AccountOf(account).Type;
        return (path, extended) =>
            AddressUse.Check(key.Kind, key.Policy, path, type).Then<string>(_ => type.AddressOf(extended.PublicKey, _network).ToString());
    }

    public override async Task<Outcome<ChainHoldings>> HoldingsAsync(
        WalletAccount account,
        IAsyncEnumerable<string> depositAddresses,
        IReadOnlyList<AssetUnit> assets,
        IReadOnlyList<ulong> blocks,
        CancellationToken cancellationToken
    )
    {
        var scripts = depositAddresses.Select(address => BitcoinAddress.Parse(address).Value.Script);
        return (await _client.HoldingsAsync(AccountOf(account), scripts, cancellationToken)).Then<ChainHoldings>(held => new ChainHoldings(
            new(held.BlockNumber, held.BlockHash),
            [new(assets[0], held.Amount, Problem: null)]
        ));
    }

    public override ISearchableAccount OpenAccount(AccountState state, ScreeningHolds screened) =>
        new UtxoAccount(_client, AccountOf(state.Account), state, screened, Recent, _time);

    public override string? SweepFault(OrderSweeps order) =>
        order is { To: null, GasAccount: null }
            ? null
            : "Bitcoin deposits are gathered within their account and pay their own fee: give neither a payee nor a gas account";

    public override IChainGate CreateHeldFundsGuard(GateBooks books) => new BitcoinGate(this, books);

    public override ISweepChain CreateSweeper(SweepTerms terms, SweepPayments payments, SweepStores stores, TimeProvider time) =>
        new BitcoinSweeps(_client, Coin, terms, payments, stores.Sweeps, stores.Deposits, time);

    public Task<Outcome<ulong>> OldestBlockAsync(CancellationToken cancellationToken) => _client.OldestBlockAsync(cancellationToken);

    public Task<Outcome<List<BlockActivity>>> UnspentActivityAsync(
        IEnumerable<string> addresses,
        ulong from,
        ulong through,
        CancellationToken cancellationToken
    ) => _client.UnspentActivityAsync(addresses, from, through, cancellationToken);

    public override void Dispose() => _client.Dispose();

    // Paths and signatures tell the main network from test networks, and no test network from another.
    private bool Fits(BitcoinNetwork network) => network == BitcoinNetwork.Mainnet == (_network == BitcoinNetwork.Mainnet);

    private BitcoinAccount AccountOf(WalletAccount account)
    {
        var (path, key) = (DerivationPath.Parse(account.Path).Value, ExtendedPublicKey.Parse(account.ExtendedKey!).Value);
        var importedPath = account.ImportedPath is { } old ? DerivationPath.Parse(old).Value : null;
        return AccountAt(path, key, importedPath).Value;
    }

    private Outcome<BitcoinAccount> AccountAt(DerivationPath path, ExtendedPublicKey extended, DerivationPath? importedPath)
    {
        if (importedPath is not null && path.Depth > 0)
            return new Refusal(RefusalCode.InputMalformed, $"the key is the imported account {importedPath}: its path is m, not {path}");
        var found = importedPath is null ? BitcoinAccount.Of(path, extended) : BitcoinAccount.Imported(importedPath, extended);
        if (!found.Is(out var account, out var refusal))
            return refusal;
        if (!Fits(account.Network))
            return new Refusal(
                RefusalCode.InputMalformed,
                $"{importedPath ?? path} is an account on {account.Network.Name()}, not on {_network.Name()}"
            );
        return account.Type == BitcoinAccountType.P2pkh
            ? new Refusal(
                RefusalCode.InputMalformed,
                "the wallet follows payments by their ids, which others can change without segwit: take an account below m/49', m/84' or m/86'"
            )
            : account.On(_network);
    }

    private Outcome<AccountAddress> AddressOf(BitcoinAccount account) =>
        account
            .Key.Derive([0, 0])
            .Then<AccountAddress>(first => new AccountAddress(
                account.Type.AddressOf(first.PublicKey, _network).ToString(),
                account.Key.ToString()
            ));
}
