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
internal sealed class EthereumAccounts(KeyCatalogue keys, IReadOnlyList<OfferedAccount> offered)
{
    private static readonly SigningAlgorithm[] Algorithms =
    [
        SigningAlgorithm.EthereumTransaction,
        SigningAlgorithm.EthereumMessage,
        SigningAlgorithm.EthereumTypedData,
    ];

    private readonly ConcurrentDictionary<OfferedAccount, Opened> _known = new();

    /// <summary>Each account in the order given, or why its key doesn't open.</summary>
    public Task<Outcome<EthereumAccount>[]> OpenAllAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(offered.Select(offer => OpenAsync(offer, cancellationToken)));

    public async Task<Outcome<EthereumAccount>> FindAsync(EthereumAddress address, CancellationToken cancellationToken)
    {
        // The known one first, so that a key which is missing doesn't slow the others down.
        Refusal? unopened = null;
        foreach (var offer in offered.OrderBy(offer => _known.GetValueOrDefault(offer)?.Account.Address != address))
        {
            if (!(await OpenAsync(offer, cancellationToken)).Is(out var account, out var refusal))
                unopened ??= refusal;
            else if (account.Address == address)
                return account;
        }

        return unopened ?? new Refusal(RefusalCode.KeyUnknown, $"unknown account {address}: eth_accounts lists the agent's");
    }

    private async Task<Outcome<EthereumAccount>> OpenAsync(OfferedAccount offer, CancellationToken cancellationToken)
    {
        // The catalogue gives the same list for as long as no key has changed.
        _ = (await keys.ListAsync(cancellationToken)).Is(out var list, out _);
        if (_known.TryGetValue(offer, out var known) && list is not null && ReferenceEquals(known.List, list))
            return known.Account;
        if (!(await keys.FindAsync(offer.Key, cancellationToken)).Is(out var key, out var refusal))
            return refusal;

        var isSameKey = ReferenceEquals(known?.Account.Key.Handle, key.Handle);
        var opened = isSameKey ? known!.Account with { Key = key } : await DeriveAsync(key, offer.Path, cancellationToken);
        if (opened.Is(out var account, out _))
            _known[offer] = new Opened(account, list);
        return opened;
    }

    private static async Task<Outcome<EthereumAccount>> DeriveAsync(
        AgentKey key,
        DerivationPath? given,
        CancellationToken cancellationToken
    )
    {
        // Coins that are sent to the address of such a key would be stuck.
        var signed = Array.FindAll(Algorithms, algorithm => key.Description.Algorithms.Contains(algorithm));
        if (signed.Length == 0)
            return new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"'{key.Name}' signs none of {string.Join(", ", Algorithms.Select(algorithm => algorithm.Name()))}"
            );

        var path = given ?? FirstPathOf(key, signed[0]);
        if (!(await key.Handle.GetPublicKeyAsync(path, cancellationToken)).Is(out var derived, out var refusal))
            return refusal;
        return new EthereumAccount(EthereumAddress.Of(PublicKey.Parse(derived.Bytes.Span).Value), key, path);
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

    private sealed record Opened(EthereumAccount Account, KeyList? List);
}
