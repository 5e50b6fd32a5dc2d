using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Bounds what a signature takes from an address. What has no bound could also take a deposit that comes later.</summary>
internal sealed class EvmGate(EvmLink chain, GateBooks books) : IChainGate
{
    // No account gets this far. The wallet begins a permit's delay with such a nonce.
    private const ulong OutOfReach = 1UL << 62;

    public async Task<Outcome<Passage>?> CheckAsync(string named, Spending spending, CancellationToken cancellationToken)
    {
        if (named != chain.Id)
            return null;
        var transaction = TransactionOf(spending);
        if (transaction?.Nonce >= OutOfReach)
            return Passage.Free;
        if (!(await books.SignerAsync(spending, cancellationToken)).Is(out var signer, out var refusal))
            return refusal;

        var address = EthereumAddress.Of(signer.PublicKey).ToString();
        var effects = spending.Reading.SeenBy(address).Effects;
        var isEmpty = effects is [{ Asset: Effect.Coin, Amount.IsZero: true, Contract: null } only] && only.Beneficiary == address;
        var watchers = await WatchersAsync(address, cancellationToken);
        var own = await books.OwnAsync(spending, watchers.Select(watcher => watcher.Account), cancellationToken);
        if (watchers.Find(watcher => own.ContainsKey(watcher.Account)) is not { } from)
            return isEmpty && spending.IsCovered ? Passage.Free : default(Outcome<Passage>?);
        if (await books.CatchUpAsync(own.Keys, cancellationToken) is { } behind)
            return behind;

        foreach (var effect in effects)
        {
            var isBounded = await IsBoundedAsync(effect, transaction is not null, address, spending, cancellationToken);
            if (!isBounded && spending.Doubt($"this {effect.Kind.Name()} could take funds that aren't cleared, now or later") is { } doubt)
                return doubt;
        }

        if (transaction is null)
            return Passage.Free;

        // No signed field bounds it, and no rule: with enough call data, it would burn what is held.
        if (!(await chain.Client.DataFeeAsync(transaction, cancellationToken)).Is(out var dataFee, out refusal))
            return Spending.NotYet($"the chain's fee for data is unknown: {refusal.Detail}");
        var outflow = new Outflow(from, transaction.Nonce, TakesOf(effects, spending.Reading.Fee.Plus(dataFee)))
        {
            Returns = await books.ReturnedAsync(spending, cancellationToken),
            IsWaived = spending.IsWaived,
            IsEmpty = isEmpty,
            IsCovered = spending.IsCovered,
        };
        return new Passage(outflow);
    }

    private static EthereumTransaction? TransactionOf(Spending spending)
    {
        if (spending.Request.Algorithm != SigningAlgorithm.EthereumTransaction)
            return null;
        var bytes = spending.Request.Subject is SigningSubject.EthereumTransaction inline ? inline.Unsigned : spending.Report.Document;
        return EthereumTransaction.DecodeUnsigned(bytes.Span).Value;
    }

    private static bool IsOwnTransfer(Effect effect) =>
        effect is { Kind: EffectKind.Transfer, Source: null, Asset: not null, Amount: not null };

    private static ImmutableArray<AssetSum> TakesOf(ImmutableArray<Effect> effects, UInt256 fee) =>
        [
            .. effects
                .Where(IsOwnTransfer)
                .Select(effect => new AssetSum(effect.Asset == Effect.Coin ? null : effect.Asset, effect.Amount!.Value))
                .Prepend(new AssetSum(null, fee))
                .GroupBy(one => one.Contract, one => one.Amount)
                .Select(asset => new AssetSum(asset.Key, asset.Total()))
                .Where(sum => !sum.Amount.IsZero),
        ];

    private async Task<bool> IsBoundedAsync(
        Effect effect,
        bool hasNonce,
        string address,
        Spending spending,
        CancellationToken cancellationToken
    )
    {
        if (effect.Kind is EffectKind.Message or EffectKind.Revocation)
            return true;

        // Such as a Safe's funds, which are no deposits of this key.
        if (effect.Source is { } other)
        {
            var watchers = await WatchersAsync(other, cancellationToken);
            return (await books.OwnAsync(spending, watchers.Select(watcher => watcher.Account), cancellationToken)).Count == 0;
        }

        if (!hasNonce)
            return false;
        if (effect.Kind is not (EffectKind.Call or EffectKind.Ownership or EffectKind.Deployment))
            return IsOwnTransfer(effect);

        // Unread code gets only the coin that is sent along. It reaches tokens as their contract, or by an allowance from before.
        var tokens = chain.Assets(spending.Policy.Rules!.Book).All.Select(asset => asset.ContractAddress).OfType<string>();
        var held = await books.Deposits.HeldAtAddressAsync(chain.Id, address, cancellationToken);
        return tokens.All(token => token != effect.Contract && !held.HoldsAsset(token));
    }

    private async Task<List<WatchedAddress>> WatchersAsync(string address, CancellationToken cancellationToken) =>
        [.. (await books.Deposits.FindAddressesAsync([address], cancellationToken)).Where(watcher => watcher.Chain == chain.Id)];
}
