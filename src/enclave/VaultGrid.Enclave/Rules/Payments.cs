using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// What signatures were charged, by what they use up, so that the same bytes again cost nothing and a replacement costs only what it pays
/// more. In memory: after a restart only a payment with a tab of its own is known.
/// One caller at a time.
/// </summary>
/// <remarks>
/// All versions of a payment spend everything that its first version did, so that at most one of them happens, and the dearest is all that
/// counts. Less would not do: where B shares one input with A and another with C, A and C both happen. A version with other effects gets no
/// discount, or it would count only for what is left of the first one's period.
/// </remarks>
internal sealed class Payments
{
    private const string Whole = "payment",
        First = "payment-first";

    /// <summary>How many nonces and outputs are remembered, whatever number of payments uses them up.</summary>
    public const int Capacity = 100_000;

    private readonly RecentlyUsed<Hash256, Payment> _known = new(Capacity, payment => payment.Spends.Count);

    /// <summary>The payment that a reading is a version of; a new one where there is none.</summary>
    public Payment Of(Hash256 key, SigningReading reading) => Of(key, Spends(reading), EffectsOf(reading));

    /// <summary>The same by what it uses up, and by the hash of its effects.</summary>
    public Payment Of(Hash256 key, SortedSet<string> spends, Hash256 effects)
    {
        var names = spends.Select(spend => NameOf(First, key, [spend])).Prepend(NameOf(Whole, key, spends));
        var first = names.Select(_known.Find).FirstOrDefault(known => known?.Spends.IsSubsetOf(spends) == true);
        if (first is null)
            return new Payment(key, spends, effects);
        var latest = _known.Find(first.Name) ?? first;
        return latest.Effects == effects ? latest : new Payment(key, first.Spends, effects);
    }

    /// <summary>
    /// Remembers a payment that was charged: by all that it spends, and by the first of it, which its versions have in common.
    /// </summary>
    public void Keep(Payment payment)
    {
        _known.Set(payment.Name, payment);
        _known.Add(NameOf(First, payment.Key, [payment.Spends.Min!]), payment);
    }

    /// <summary>Names one signature by what is signed.</summary>
    public static string NameOf(SigningPart part) => $"{part.Path} {part.Digest} {part.Tweak}";

    // A nonce is used up for one account alone. What nothing keeps from happening again is known by what is signed: its signature is out,
    // and a second one changes nothing.
    private static SortedSet<string> Spends(SigningReading reading) =>
        new(
            reading.Spends.IsEmpty
                ? [string.Join(' ', reading.Parts.Select(NameOf))]
                : reading.Spends.Select(spend =>
                    spend.Contains("/nonce/", StringComparison.Ordinal) ? $"{reading.Parts[0].Path} {spend}" : spend
                ),
            StringComparer.Ordinal
        );

    private static Hash256 EffectsOf(SigningReading reading) =>
        Hash256.Of(
            "payment-effects",
            new WireWriter().List(reading.Effects, (to, one) => to.Text($"{one.Kind} {one.Amount} {one.Asset} {one.Beneficiary}")).Written
        );

    private static Hash256 NameOf(string tag, Hash256 key, IReadOnlyCollection<string> spends) =>
        Hash256.Of(tag, new WireWriter().Hash(key).List(spends, (to, spend) => to.Text(spend)).Written);

    /// <summary>One payment in all its versions.</summary>
    /// <param name="Key">The key that signs.</param>
    /// <param name="Spends">What its first version uses up.</param>
    /// <param name="Effects">The hash of whom it pays what.</param>
    internal sealed record Payment(Hash256 Key, SortedSet<string> Spends, Hash256 Effects)
    {
        private readonly Dictionary<Hash256, UInt256> _charged = [];

        /// <summary>The same at every holder that saw the same first version.</summary>
        public Hash256 Name { get; } = NameOf(Whole, Key, Spends);

        /// <summary>What an amount costs of a limit beyond what was charged before.</summary>
        public UInt256 Cost(Hash256 limit, UInt256 amount) =>
            amount.TrySubtract(_charged.GetValueOrDefault(limit), out var more) ? more : UInt256.Zero;

        /// <summary>The amount was charged.</summary>
        public void Charge(Hash256 limit, UInt256 amount) =>
            _charged[limit] = amount > _charged.GetValueOrDefault(limit) ? amount : _charged[limit];
    }
}
