using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>What is signed for an address and may still be mined. Pure.</summary>
[GenerateSerializer, Alias("vg.outflow.state.v1")]
internal sealed record OutflowState
{
    [Id(0)]
    public ImmutableArray<Reservation> Reservations { get; init; } = [];

    /// <summary>What the address had beyond its recorded movements, as last measured for each asset.</summary>
    [Id(1)]
    public ImmutableArray<AssetSum> Unjudged { get; init; } = [];

    /// <summary>The most that the transactions with other nonces can take, from a nonce on. The chain takes one for each nonce.</summary>
    public UInt256 Beside(Outflow outflow, string? contract, ulong mined) =>
        Reservations
            .Where(one => one.Takes.Contract == contract && one.Nonce >= mined)
            .Where(one => outflow.IsWaived ? one.Nonce < outflow.Nonce : one.Nonce != outflow.Nonce)
            .GroupBy(one => one.Nonce, one => one.Takes.Amount)
            .Select(rivals => rivals.Max())
            .Total();

    /// <summary>True for a cancellation or filler whose fee has a bound: its request's, or twice the coin that it replaces.</summary>
    public bool Excuses(Outflow outflow)
    {
        var replaced = Reservations.FirstOrDefault(one => one.Nonce == outflow.Nonce && one.Takes.Contract is null);
        return outflow.IsEmpty && (outflow.IsCovered || outflow.Takes.All(fee => fee.Amount <= replaced?.Takes.Amount.Times(2)));
    }

    /// <summary>The first nonce from one on that has no reservation.</summary>
    public ulong FirstUnknown(ulong nonce)
    {
        var known = Reservations.Select(one => one.Nonce).ToHashSet();
        while (known.Contains(nonce))
            nonce++;
        return nonce;
    }

    /// <summary>Equal tries are counted, so that the refusal of one doesn't free what another has signed.</summary>
    public OutflowState Counting(Outflow outflow, int tries)
    {
        var all = Reservations;
        foreach (var takes in outflow.Takes)
        {
            all = all.FirstOrDefault(one => one.Nonce == outflow.Nonce && one.Takes == takes) is { } same
                ? all.Replace(same, same with { Tries = same.Tries + tries })
                : all.Add(new Reservation(outflow.Nonce, takes, tries));
        }

        return this with
        {
            Reservations = all.RemoveAll(one => one.Tries <= 0),
        };
    }

    /// <summary>Forgets the reservations whose nonces were used by a block that is final now.</summary>
    public OutflowState After(ulong mined, ulong block, ulong final) =>
        this with
        {
            Reservations =
            [
                .. Reservations
                    .Select(one => one with { UsedBy = one.Nonce < mined ? one.UsedBy ?? block : null })
                    .Where(one => !(one.UsedBy <= final)),
            ],
        };

    public OutflowState Measured(AssetSum unjudged) =>
        this with
        {
            Unjudged = Unjudged.RemoveAll(one => one.Contract == unjudged.Contract).Add(unjudged),
        };
}

/// <summary>What a transaction takes of one asset.</summary>
[GenerateSerializer, Immutable, Alias("vg.outflow.reservation.v1")]
internal sealed record Reservation([property: Id(0)] ulong Nonce, [property: Id(1)] AssetSum Takes, [property: Id(2)] int Tries)
{
    /// <summary>The first block at which its nonce was seen used.</summary>
    [Id(3)]
    public ulong? UsedBy { get; init; }
}
