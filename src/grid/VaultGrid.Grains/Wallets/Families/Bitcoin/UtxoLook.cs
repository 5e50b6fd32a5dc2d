using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// One look for an account's payments. Only blocks end a signed payment: one has a version of it, or a final one has spent its coin
/// otherwise. Pools only explain why it waits. Used on the turns of one activation.
/// </summary>
internal sealed class UtxoLook(
    BitcoinChain chain,
    BitcoinAccount account,
    ChangeChains chains,
    RecentSpends recent,
    Func<Payment, PaymentVersion, Outcome<FeeRate>, string?> hindranceOf,
    CancellationToken cancellationToken
)
{
    private readonly CoinFates _fates = new(chain, account, chains, recent, cancellationToken);
    private readonly Dictionary<ulong, Task<Outcome<string>>> _hashes = [];
    private Task<Outcome<FeeRate>>? _rate;
    private Task<Outcome<ulong>>? _finalHeight;

    public static string WaitsFor(Payment parent) => $"it spends the change of a transaction of payment {parent.Id} that no node has";

    public async Task<Sighting?> FindAsync(Payment payment)
    {
        var sighting = await AskAsync(payment, _fates);

        // An answer may have been wrong, or its own transaction may have spent the coins between two of the questions.
        return sighting is Sighting.Spent && payment.State != PaymentState.Unknown
            ? await AskAsync(payment, new(chain, account, chains, recent, cancellationToken))
            : sighting;
    }

    private static IEnumerable<PaymentVersion> SignedVersions(Payment payment) =>
        payment.Versions.Where(version => version.Hash is not null).Reverse();

    private static Sighting.InBlock InBlock(PaymentVersion version, ChainBlock block, bool isFinal) =>
        new(version, new PaymentReceipt(version.Hash!, block.Number, block.Hash, version.MaxFee), isFinal);

    private async Task<Sighting?> AskAsync(Payment payment, CoinFates fates)
    {
        if (payment.LastSigned() is null)
            return await AskForUnsignedAsync(payment, fates);

        PaymentVersion? waiting = null;
        foreach (var version in SignedVersions(payment))
        {
            if (!(await chain.StatusAsync(account, UtxoAccount.IdOf(version), cancellationToken)).Is(out var status, out var refusal))
                return new Sighting.Unanswered(refusal);
            if (status is { BlockNumber: { } number, BlockHash: { } hash })
                return await ConfirmAsync(version, new(number, hash), status.Stage == TransactionStage.Final);
            if (status.Stage == TransactionStage.Pending)
                waiting ??= version;
        }

        if (waiting is null)
            return await AskForCoinsAsync(payment, fates);
        _rate ??= chain.FeeRateAsync(cancellationToken: cancellationToken);
        var rate = await _rate;
        if (hindranceOf(payment, waiting, rate) is not { } hindrance)
            return new Sighting.Nowhere();
        return new Sighting.Nowhere(hindrance, rate.Refusal?.Reason ?? ReasonKind.Underpriced);
    }

    // The nodes' wallets name the block. Before a payment ends, the chain itself must have that block among its final ones.
    private async Task<Sighting> ConfirmAsync(PaymentVersion version, ChainBlock block, bool isCalledFinal)
    {
        if (!isCalledFinal)
            return InBlock(version, block, isFinal: false);
        _finalHeight ??= chain.FinalHeightAsync(cancellationToken);
        if (!(await _finalHeight).Is(out var finalHeight, out var refusal))
            return new Sighting.Unanswered(refusal);
        if (!_hashes.TryGetValue(block.Number, out var asking))
            _hashes[block.Number] = asking = chain.BlockHashAsync(block.Number, cancellationToken);
        if (!(await asking).Is(out var hash, out refusal))
            return new Sighting.Unanswered(refusal);
        return InBlock(version, block, isFinal: hash == block.Hash && block.Number <= finalHeight);
    }

    private async Task<Sighting?> AskForCoinsAsync(Payment payment, CoinFates fates)
    {
        if (
            !(await InputsOfAsync(payment)).Is(out var inputs, out var refusal)
            || !(await fates.OfAsync(inputs)).Is(out var fate, out refusal)
        )
            return new Sighting.Unanswered(refusal);
        if (fate is CoinFate.Lost)
            return new Sighting.Spent();
        if (fate is CoinFate.Taken taken)
        {
            return SignedVersions(payment).FirstOrDefault(version => version.Hash == taken.Spender) is { } mined
                ? InBlock(mined, taken.Block, isFinal: false)
                : new Sighting.Nowhere("its coins are spent by another transaction; waits until that block is final", ReasonKind.Displaced);
        }

        if (payment.State == PaymentState.AwaitsNode)
            return null;
        if (fate is CoinFate.Unmade(var coin) && await AskForMakerAsync(coin) is { } waits)
            return waits;
        return payment.CanBeSent()
            ? new Sighting.Nowhere("no quorum of nodes has it in its pool; it is sent again", ReasonKind.BroadcastFailed)
            : new Sighting.Nowhere();
    }

    // Its caller may have signed and sent it, which one coin tells as well as all. Here a pool is believed, since it only forbids a drop.
    private async Task<Sighting> AskForUnsignedAsync(Payment payment, CoinFates fates)
    {
        if (ChangeChains.InputsOf(payment) is not [var coin, ..])
            return new Sighting.Nowhere();
        var answer = await chain.IsUnspentAsync(coin, withPool: true, cancellationToken);
        if (!answer.Is(out var isUnspent, out var refusal))
            return new Sighting.Unanswered(refusal);
        if (isUnspent)
            return new Sighting.Nowhere();
        if (chains.MakerOf(coin) is null || await AskForMakerAsync(coin) is not { } waits)
            return new Sighting.Spent();
        if (!(await fates.OfAsync([coin])).Is(out var fate, out refusal))
            return new Sighting.Unanswered(refusal);
        return fate is CoinFate.Lost ? new Sighting.Spent() : waits;
    }

    // Null where the nodes have the transaction that makes the coin.
    private async Task<Sighting?> AskForMakerAsync(Outpoint coin)
    {
        if (!(await chain.StatusAsync(account, coin.Transaction, cancellationToken)).Is(out var status, out var refusal))
            return new Sighting.Unanswered(refusal);
        if (status.Stage is not (TransactionStage.Unknown or TransactionStage.Conflicted))
            return null;
        if (chains.MakerOf(coin) is { } parent)
            return new Sighting.Nowhere(WaitsFor(parent), new(ReasonKind.EarlierPayment) { Payment = parent.Id });
        return new Sighting.Nowhere(
            $"it spends a coin of transaction {coin.Transaction}, which has lost its block; send that transaction again",
            ReasonKind.InputReorged
        );
    }

    // Of a payment that came back by its hash, only a node can tell them.
    private async Task<Outcome<Outpoint[]>> InputsOfAsync(Payment payment)
    {
        var inputs = ChangeChains.InputsOf(payment);
        foreach (var version in SignedVersions(payment))
        {
            if (
                inputs is []
                && !(await chain.InputsAsync(account, UtxoAccount.IdOf(version), cancellationToken)).Is(out inputs, out var refusal)
            )
                return refusal;
        }

        return inputs;
    }
}
