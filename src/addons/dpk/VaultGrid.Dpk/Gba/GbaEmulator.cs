using System.Collections.Concurrent;

namespace VaultGrid.Dpk;

/// <summary>
/// A mobile operator in memory, for development: subscriber register (HSS), bootstrapping server and SIM cards, which run AKA with each
/// other.
/// </summary>
/// <param name="naf">The key manager's name, for which keys are derived.</param>
/// <param name="time">The clock by which a bootstrapping ends after an hour.</param>
public sealed class GbaEmulator(string naf, TimeProvider time) : IBootstrappingServer
{
    private readonly ConcurrentDictionary<string, Milenage> _cards = new();
    private readonly ConcurrentDictionary<string, (UInt128 Rand, DateTimeOffset Expires)> _bootstrapped = new();
    private ulong _sequence;

    /// <summary>Issues a card; an earlier one of this subscriber stops working.</summary>
    public EmulatedSim IssueSim(string impi) => new(impi, _cards[impi] = new Milenage(Milenage.Draw(), Milenage.Draw()));

    /// <summary>Card and network authenticate each other. The answer is the B-TID.</summary>
    public Outcome<string> Bootstrap(EmulatedSim sim)
    {
        var (rand, sqnAmf) = (Milenage.Draw(), Interlocked.Increment(ref _sequence) << 16);
        if (
            !_cards.TryGetValue(sim.Impi, out var card)
            || sim.Authenticate(rand, new UInt128(sqnAmf ^ (card.AnonymityKey(rand) << 16), card.Mac(rand, sqnAmf))) != card.Response(rand)
        )
            return new Refusal(RefusalCode.DpkControl, "the SIM card is not of this operator");
        _bootstrapped[sim.Impi] = (rand, time.GetUtcNow().AddHours(1));
        return TransactionOf(rand);
    }

    /// <inheritdoc/>
    public Task<Outcome<Subscriber>> FetchAsync(string transaction, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Subscriber>>(
            _bootstrapped.FirstOrDefault(pair => TransactionOf(pair.Value.Rand) == transaction) is ({ } impi, var (rand, expires))
                ? new Subscriber(impi, EmulatedSim.NafKey(_cards[impi], rand, impi, naf), expires)
                : new Refusal(RefusalCode.DpkControl, "the operator knows no such bootstrapping")
        );

    private static string TransactionOf(UInt128 rand) => $"{Convert.ToBase64String(Milenage.Bytes(rand))}@bsf.invalid";
}
