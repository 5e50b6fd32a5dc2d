using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Ethereum;

/// <summary>An address, and the key and path that sign for it.</summary>
internal sealed record EthereumAccount(EthereumAddress Address, AgentKey Key, DerivationPath Path)
{
    /// <summary>True if an own call is worth trying. A Domain has no other way.</summary>
    public bool TakesOwnCalls => Key.OwnCalls.HasFlag(KeyOperations.Sign) || Key.Description.Policy is null;

    /// <summary>False if the rules let nobody sign a transaction.</summary>
    public bool MaySign(EthereumTransaction transaction) => IsPermitted(transaction, _ => true);

    /// <summary>False if no permit lets this client sign it by an own call. Only enclaves know what is left of a total.</summary>
    public bool MayTakeOwnCall(EthereumTransaction transaction, RuleClaim client) =>
        TakesOwnCalls && IsPermitted(transaction, settlement => settlement.Decide(client, _ => true) is not RuleVerdict.Lacking);

    /// <summary>True if approvers might permit what an own call was refused.</summary>
    public bool MayBeApproved(Refusal ownCall) => Key.Description.Policy is not null && AttendedRequests.MayHelp(ownCall);

    public SignInput InputOf(SigningAlgorithm algorithm, ReadOnlyMemory<byte> data) => new(algorithm, data) { Path = Path };

    public SignInput InputOf(EthereumTransaction transaction) =>
        InputOf(SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned());

    private bool IsPermitted(EthereumTransaction transaction, Func<RuleSettlement, bool> admits)
    {
        if (Key.Description.Policy is not { Rules: { } rules } policy)
            return true;
        var (unsigned, self) = (transaction.EncodeUnsigned(), Address.ToString());
        return SigningReader.Read(new SigningSubject.EthereumTransaction(unsigned), Path, unsigned, rules.Book).Is(out var reading, out _)
            && rules.Judge(reading.SeenBy(self), self, policy.Quorum) is Judgement.Permitted permitted
            && admits(permitted.Settlement);
    }
}

/// <summary>The accounts that the front end offers. Their addresses come from verified public keys. Thread-safe.</summary>
internal sealed class EthereumAccounts(AgentCore core, IReadOnlyList<OfferedAccount> offered)
{
    private static readonly SigningAlgorithm[] Algorithms =
    [
        SigningAlgorithm.EthereumTransaction,
        SigningAlgorithm.EthereumMessage,
        SigningAlgorithm.EthereumTypedData,
    ];

    private readonly ConcurrentDictionary<OfferedAccount, Opened> _known = new();
    private readonly ConcurrentDictionary<EthereumAddress, bool> _logged = new();

    /// <summary>Each account in the order given, or why its key doesn't open; then the other master keys of Domains.</summary>
    public async Task<Outcome<EthereumAccount>[]> OpenAllAsync(CancellationToken cancellationToken)
    {
        var all = await Task.WhenAll(offered.Select(offer => OpenAsync(offer, cancellationToken)));
        var opened = all.Where(each => each.Refusal is null).Select(each => each.Value).ToList();
        var others = opened
            .SelectMany(each => each.OtherMasters)
            .ExceptBy(opened.Select(each => each.Account.Address), account => account.Address)
            .OrderBy(account => account.Key.Place.Master);
        return
        [
            .. all.Select(each => each.Then<EthereumAccount>(key => key.Account)),
            .. others.Select(account => (Outcome<EthereumAccount>)account),
        ];
    }

    public async Task<Outcome<EthereumAccount>> FindAsync(EthereumAddress address, CancellationToken cancellationToken)
    {
        // The known one first, so that a key which is missing doesn't slow the others down.
        Refusal? unopened = null;
        foreach (var offer in offered.OrderBy(offer => _known.GetValueOrDefault(offer)?.With(address) is null))
        {
            if (!(await OpenAsync(offer, cancellationToken)).Is(out var opened, out var refusal))
                unopened ??= refusal;
            else if (opened.With(address) is { } account)
                return account;
        }

        return unopened ?? new Refusal(RefusalCode.KeyUnknown, $"unknown account {address}: eth_accounts lists the agent's");
    }

    private static EthereumAccount AccountOf(AgentKey key, DerivationPath path, PublicKeyInfo publicKey) =>
        new(EthereumAddress.Of(PublicKey.Parse(publicKey.Bytes.Span).Value), key, path);

    private async Task<Outcome<Opened>> OpenAsync(OfferedAccount offer, CancellationToken cancellationToken)
    {
        // The catalogue gives the same list for as long as no key has changed.
        _ = (await core.Keys.ListAsync(cancellationToken)).Is(out var list, out _);
        if (_known.TryGetValue(offer, out var known) && list is not null && ReferenceEquals(known.List, list))
            return known;
        if (!(await core.Keys.FindAnyAsync(offer.Key, offer.Place, cancellationToken)).Is(out var key, out var refusal))
            return refusal;

        var isSameKey = ReferenceEquals(known?.Account.Key.Handle, key.Handle);
        if (
            !(isSameKey ? known!.Account with { Key = key } : await DeriveAsync(offer, key, cancellationToken)).Is(
                out var account,
                out refusal
            )
        )
            return refusal;
        if (_logged.TryAdd(account.Address, true))
        {
            var where = key.Place.Master > 0 ? $"master key {key.Place.Master}" : account.Path.ToString();
            core.Log($"ethereum: {offer.Key} is the account {account.Address}, at {where}");
        }

        // Coins may lie at the address of any master key.
        var masters = offer.Place?.Master > 0 ? [] : list?.PairsOf(key).Where(pair => pair.Place.Master > 0) ?? [];
        return _known[offer] = new Opened(account, [.. masters.Select(pair => AccountOf(pair, pair.Path, pair.PublicKey!))], list);
    }

    private async Task<Outcome<EthereumAccount>> DeriveAsync(OfferedAccount offer, AgentKey key, CancellationToken cancellationToken)
    {
        // Coins that are sent to the address of such a key would be stuck.
        var signed = Array.FindAll(Algorithms, algorithm => key.Description.Algorithms.Contains(algorithm));
        if (signed.Length == 0)
            return new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"'{key.Name}' signs none of {string.Join(", ", Algorithms.Select(algorithm => algorithm.Name()))}"
            );

        var place = offer.Place ?? PlaceOf(key, signed[0]);
        var master = offer.Place?.Master > 0 ? offer.Place : key.Meant;
        if (master.Master > 0 && master != key.Place)
            return KeyList.Gone(offer.Key, master, key.Description);
        if (offer.Place is null && !place.IsOf(key.Description))
            return KeyList.Gone(offer.Key, place, key.Description);
        var derived = await key.Handle.GetPublicKeyAsync(place.Path, cancellationToken);
        return derived.Then<EthereumAccount>(publicKey => AccountOf(key, place.Path, publicKey));
    }

    private KeyPlace PlaceOf(AgentKey key, SigningAlgorithm algorithm)
    {
        if (key.IsChosen || key.Description.Policy is null)
            return key.Place;
        var place = core.Memory.Settle("ethereum", key.Description, new KeyPlace(FirstPathOf(key, algorithm)));
        core.Memory.Save();
        return place;
    }

    // The wallet's default, so that both show the same address.
    private static DerivationPath FirstPathOf(AgentKey key, SigningAlgorithm algorithm)
    {
        var usual = key.Description.Derivation == KeyDerivation.Hardened ? EvmPaths.FirstHardened : EvmPaths.FirstNonHardened;
        var isAllowed =
            key.Description is { Derivation: not KeyDerivation.None, Policy: { } policy }
            && policy.CheckUse(algorithm, usual).Refusal is null;
        return isAllowed ? usual : key.Path;
    }

    private sealed record Opened(EthereumAccount Account, IReadOnlyList<EthereumAccount> OtherMasters, KeyList? List)
    {
        public EthereumAccount? With(EthereumAddress address) =>
            OtherMasters.Prepend(Account).FirstOrDefault(account => account.Address == address);
    }
}
