using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Contracts;

/// <summary>What one holder counts under one name: a large payment, or all small payments of one set of signers.</summary>
/// <param name="Own">What it has admitted itself.</param>
/// <param name="Noted">What it has promised the others to count, whoever signs it.</param>
/// <param name="Confirmed">What all holders have stated that they noted.</param>
internal sealed record Tab(Fading Own, Fading Noted, Fading Confirmed)
{
    public static readonly Tab Empty = new(Fading.Zero, Fading.Zero, Fading.Zero);

    public bool IsEmpty => Own.IsZero && Noted.IsZero && Confirmed.IsZero;

    public IEnumerable<DateTimeOffset> Falls => Own.Falls.Concat(Noted.Falls).Union(Confirmed.Falls).Order();

    public Tab From(DateTimeOffset now) => new(Own.From(now), Noted.From(now), Confirmed.From(now));

    public Tab Rounded() => new(Own.RoundedUp(), Noted.RoundedUp(), Confirmed.RoundedDown());

    /// <summary>
    /// What all count weighs once, and the rest once for each part. Others may know more to be confirmed, up to what is noted here, so the
    /// worse of the two ends counts.
    /// </summary>
    public UInt256 Weight(uint parts, DateTimeOffset time)
    {
        var own = Own.At(time);
        return Amounts.Max(With(Confirmed.At(time)), With(Noted.At(time)));

        UInt256 With(UInt256 common) => Amounts.Sum(common, Amounts.Product(Amounts.Excess(own, common), parts));
    }
}
