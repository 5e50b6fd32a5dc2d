namespace VaultGrid.Chain.Evm;

/// <summary>
/// Turns estimates into gas limits. State changes while people approve: a payee who empties a token balance makes the transfer fill a
/// fresh slot. What that costs is measured at the nodes, and is never taken for less than the chain's profile says. Thread-safe.
/// </summary>
internal sealed class GasMargins(EvmChain chain, TimeProvider time)
{
    // A measure serves many orders, so an absurd one must not price them all.
    private const ulong MaxMargin = 1_000_000;

    private static readonly TimeSpan MeasureLife = TimeSpan.FromMinutes(1);

    // By the token's contract, and a slot's under the zero address.
    private readonly RecentlyUsed<EthereumAddress, SharedCall<Outcome<Gas>>> _measures = new(capacity: 4096);

    public async Task<Outcome<Gas>> LimitAsync(EvmCall call, Gas estimate, CancellationToken cancellationToken)
    {
        // Signers warn of less than a plain transfer's gas, since they can't know the fork.
        var usual = new Gas(Math.Max(estimate.WithMargin().Units, Gas.PlainTransfer.Units));
        if (call.Data.IsEmpty && (usual == Gas.PlainTransfer || call.To == call.From))
            return usual;

        var measuring = SharedAsync(default, () => MeasureSlotAsync(call.From));
        if (!(await measuring.WaitAsync(cancellationToken)).Is(out var slot, out var refusal))
            return refusal;
        var limit = estimate.WithRoomFor(slot.Units);
        if (call.To is not { IsZero: false } callee)
            return limit;

        // Coin for a new account is dear, but without code it can't get dearer.
        if (call.Data.IsEmpty)
            return limit == usual || await HasNoCodeAsync(callee, cancellationToken) ? usual : limit;
        if (Erc20.ArgumentsOfTransfer(call.Data.Span) is not { Amount.IsZero: false } transfer)
            return limit;

        // A token may fill several slots for a new holder. One that takes only known holders refuses the trial.
        var trial = await SharedAsync(callee, () => MeasureNewHolderAsync(call, transfer.Amount)).WaitAsync(cancellationToken);
        return trial.Is(out var newHolder, out _) ? LimitOfTransfer(estimate, slot, newHolder) : limit;
    }

    private static Gas LimitOfTransfer(Gas estimate, Gas slot, Gas newHolder)
    {
        // Nodes estimate to within a few percent. An estimate that is a new holder's has the slot in it already.
        var slack = newHolder.Units / 20;
        var distance = Math.Max(estimate.Units, newHolder.Units) - Math.Min(estimate.Units, newHolder.Units);
        return distance <= slack && estimate.Units > slot.Units
            ? estimate.WithMargin()
            : estimate.WithRoomFor(Math.Max(slot.Units, MarginBetween(estimate, new Gas(newHolder.Units + slack))));
    }

    private static ulong MarginBetween(Gas cheap, Gas dear) =>
        dear.Units > cheap.Units && dear.Units - cheap.Units <= MaxMargin ? dear.Units - cheap.Units : 0;

    private async Task<bool> HasNoCodeAsync(EthereumAddress payee, CancellationToken cancellationToken) =>
        await chain.CodeAsync(payee, BlockTag.Latest, cancellationToken) is { Refusal: null, Value.Length: 0 };

    private async Task<Outcome<Gas>> MeasureSlotAsync(EthereumAddress? from)
    {
        var (empty, filled) = (ConfirmedEstimateAsync(Storing(0)), ConfirmedEstimateAsync(Storing(1)));
        if (!(await chain.ForksAsync(CancellationToken.None)).Is(out var forks, out var refusal) && refusal.Code.IsRetriable())
            return refusal;

        // Nodes that show no header may be on any fork, and some chains let nobody create a contract.
        var known = (forks ?? chain.Profile.Forks).Select(fork => fork.FreshSlot).Append(Gas.FreshSlot).Max();
        var measured = (await empty).Is(out var cheap, out _) && (await filled).Is(out var dear, out _) ? MarginBetween(cheap, dear) : 0;
        return new Gas(Math.Max(known, measured));

        // A creation with the code PUSH1 value, PUSH1 0, SSTORE.
        EvmCall Storing(byte value) => new(To: null, new byte[] { 0x60, value, 0x60, 0, 0x55 }) { From = from };
    }

    // The address follows from the time, so that nobody gives it tokens beforehand.
    private Task<Outcome<Gas>> MeasureNewHolderAsync(EvmCall transfer, UInt256 amount)
    {
        var unused = new EthereumAddress(Hash256.Sha256(BitConverter.GetBytes(time.GetTimestamp())).AsSpan()[..EthereumAddress.Size]);
        return ConfirmedEstimateAsync(transfer with { Data = Erc20.Transfer(unused, amount) });
    }

    // The estimate is shared, so one wrong answer or transient error would price a whole batch.
    private Task<Outcome<Gas>> ConfirmedEstimateAsync(EvmCall call) =>
        RepeatedReads.MedianOfThreeAsync(() => chain.EstimateAsync(call), gas => gas.Units);

    private Task<Outcome<Gas>> SharedAsync(EthereumAddress subject, Func<Task<Outcome<Gas>>> measure) =>
        _measures
            .GetOrAdd(subject, new() { OnThreadPool = true })
            .RunAsync(measure, Freshness.NoOlderThan(MeasureLife, time), reuseIf: gas => gas.Refusal?.Code.IsRetriable() is not true);
}
