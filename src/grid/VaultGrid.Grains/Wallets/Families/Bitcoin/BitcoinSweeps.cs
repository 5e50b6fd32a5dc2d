using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Gathers many deposits in one transaction, on a change address of their account, where its payments can spend them.</summary>
internal sealed class BitcoinSweeps(
    BitcoinChain chain,
    Asset coin,
    SweepTerms terms,
    SweepPayments payments,
    ISweepStore store,
    IDepositStore deposits,
    TimeProvider time
) : ISweepChain
{
    // Each input takes a signature, and of a shared key a session.
    private const int MostCoins = 100;

    // A PSBT holds each input's previous transaction, beside its key, path and output. The rest is for the PSBT's own output.
    private const int BytesBesideTransaction = 400,
        MostBytes = ReplacementDocument.ApprovedLimit - 4096;

    // The virtual size of a nested segwit input, the largest that the wallet's accounts have.
    private const int InputSize = 91;

    // The order's threshold is for the sum of a sweep. Each coin has to be worth its own input.
    public async Task<Outcome<Dictionary<Asset, UInt256>>> BarsAsync(CancellationToken cancellationToken) =>
        (await chain.FeeRateAsync(cancellationToken: cancellationToken)).Then<Dictionary<Asset, UInt256>>(rate => new Dictionary<
            Asset,
            UInt256
        >
        {
            [coin] = terms.WorthOf(rate.For(InputSize)),
        });

    public string PileOf(Movement deposit) => deposit.Id;

    public async Task<IReadOnlyList<SweepCandidate>> GroupAsync(IReadOnlyList<Movement> queued, CancellationToken cancellationToken)
    {
        var (groups, room) = (new List<List<Movement>>(), 0);
        foreach (var deposit in queued)
        {
            if (await CoinOfAsync(deposit, cancellationToken) is not { } found || BytesOf(found) > MostBytes)
                continue;
            if (BytesOf(found) > room || groups[^1].Count == MostCoins)
            {
                groups.Add([]);
                room = MostBytes;
            }

            groups[^1].Add(deposit);
            room -= BytesOf(found);
        }

        return groups
            .Where(group => group.Select(deposit => deposit.Amount).Total() >= terms.Thresholds[coin])
            .Select(group => new SweepCandidate(group[0].Id, group))
            .ToList();

        static int BytesOf(DepositCoin found) => found.Transaction.Length + BytesBesideTransaction;
    }

    public Task<Sweep?> OpenAsync(Sweep sweep, Movement first, CancellationToken cancellationToken) => Task.FromResult<Sweep?>(sweep);

    public async Task<Sweep> OrderAsync(Sweep sweep, Payment? topUp, CancellationToken cancellationToken)
    {
        if (!(await chain.FeeRateAsync(cancellationToken: cancellationToken)).Is(out var rate, out var unknown))
            return sweep.Refused(unknown, topUp);

        var coins = ImmutableArray.CreateBuilder<DepositCoin>();
        foreach (var deposit in await store.ListDepositsAsync(sweep, cancellationToken))
        {
            if (!IsWorth(deposit, rate))
                return sweep.Failed(SweepTerms.NotWorth, topUp);
            if (await CoinOfAsync(deposit, cancellationToken) is not { } found)
                return sweep.Failed($"the coin of deposit {deposit.Id} is spent, or the blockchain nodes don't show it", topUp);
            coins.Add(found);
        }

        var transfer = new OrderPayment(sweep.Id, terms.To, Amount: null, terms.Order.Caller)
        {
            Purpose = $"sweeps deposits of {sweep.Account}",
        }.Within(new SweepStep(sweep.Id, null, coins.ToImmutable()), time.GetUtcNow());
        return await payments.OrderAsync(sweep.Payer, transfer, cancellationToken) switch
        {
            null => sweep with { Detail = null },
            { Code: RefusalCode.ChainFunds } refusal => sweep.Failed(refusal.Detail, topUp),
            var refusal => sweep.Refused(refusal, topUp),
        };
    }

    private bool IsWorth(Movement deposit, FeeRate rate) => terms.IsWorth(deposit.Amount, rate.For(InputSize));

    // Null unless the nodes call it unspent: the watcher learns of a spending transaction only from its block.
    private async Task<DepositCoin?> CoinOfAsync(Movement deposit, CancellationToken cancellationToken)
    {
        if (await deposits.FindTransactionAsync(deposit.Chain, deposit.Transaction!, cancellationToken) is not { } bytes)
            return null;

        // A stranger made it, and one that enclaves can't read would stop all other coins of its sweep.
        if (!BitcoinTransaction.Parse(bytes).Is(out var transaction, out _))
            return null;
        var outpoint = new Outpoint(transaction.Id, deposit.Output!.Value);
        var unspent = await chain.IsUnspentAsync(outpoint, withPool: true, cancellationToken);

        // Where pools differ, the blocks decide.
        if (unspent.Refusal?.Code == RefusalCode.ChainDisputed)
            unspent = await chain.IsUnspentAsync(outpoint, withPool: false, cancellationToken);
        return unspent is { Refusal: null, Value: true }
            ? new DepositCoin(bytes, outpoint.Index, DerivationPath.Parse(deposit.Path).Value.Steps[^1])
            : null;
    }
}
