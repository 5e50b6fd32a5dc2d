using System.Runtime.CompilerServices;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Which of an account's payments under way spend each other's change. A child names its parent's transaction by id and dies with it, so
/// change is spent before a block only where no other version of the parent exists, and none is made while a child is to be paid. All is
/// read from the transactions; nothing is stored.
/// </summary>
internal sealed class ChangeChains(IReadOnlyCollection<Payment> underWay)
{
    // A PSBT can have 512 KiB, and its inputs are needed at every poll.
    private static readonly ConditionalWeakTable<PaymentVersion, Outpoint[]> Inputs = [];

    private readonly ILookup<string, Payment> _byHash = underWay
        .SelectMany(payment => payment.Versions.Where(version => version.Hash is not null), (payment, version) => (version.Hash, payment))
        .ToLookup(one => one.Hash!, one => one.payment);

    private ILookup<string, Payment> Spenders =>
        field ??= underWay
            .SelectMany(payment => InputsOf(payment), (payment, coin) => (coin, payment))
            .ToLookup(one => one.coin.Transaction.ToString(), one => one.payment);

    /// <summary>The coins that all versions of a payment spend; none where the wallet has only its hashes.</summary>
    public static Outpoint[] InputsOf(Payment payment) => InputsOf(payment.Versions[0]);

    /// <summary>
    /// True where its change may be spent once it is sent. A sweep must stay free to raise its fee, and a payment that has lost a
    /// final block waits for people to check it.
    /// </summary>
    public static bool MayBeParent(Payment payment) =>
        payment is { Versions: [{ Transaction.IsEmpty: false }], Receipt: null, Sweep: null, LostEnds.IsEmpty: true }
        && payment.State != PaymentState.Unknown;

    public bool IsOf(IReadOnlyCollection<Payment> payments) => ReferenceEquals(payments, underWay);

    /// <summary>The payment under way that has made a coin.</summary>
    public Payment? MakerOf(Outpoint coin) => _byHash[coin.Transaction.ToString()].FirstOrDefault();

    /// <summary>The sent payments whose change nobody has taken, with what they lack to a rate.</summary>
    public List<WaitingParent> Parents(FeeRate rate) =>
        [
            .. underWay
                .Where(payment => payment.State == PaymentState.Sent && MayBeParent(payment) && !HasChild(payment))
                .Select(payment => WithAncestors(payment.Versions[0], rate)),
        ];

    /// <summary>The satoshi by which a transaction's waiting ancestors pay less than a rate.</summary>
    public ulong ShortfallBefore(PaymentVersion version, FeeRate rate) =>
        ParentsOf(version, rate).Aggregate(0UL, (sum, parent) => sum + parent.Shortfall);

    public bool HasChild(Payment payment) => ChildrenOf(payment).Any();

    /// <summary>The end of the chain that hangs on a payment, without those that are being cancelled; null where there is none.</summary>
    public Payment? LastAfter(Payment payment) =>
        ChildrenOf(payment).FirstOrDefault(child => child.LastSigned() is not { Cancels: true }) is { } next
            ? LastAfter(next) ?? next
            : null;

    /// <summary>Why a replacement would undo another payment, if it could.</summary>
    public string? WhyKept(Payment payment)
    {
        if (LastAfter(payment) is { } last)
        {
            return $"a replacement would undo the payments that spend its change, up to {last.Id}: speed up {last.Id}, which pays for "
                + "those before it too, or cancel them first, from the last one back";
        }

        // The journal of 0.4.0 kept no inputs.
        return
            underWay.FirstOrDefault(other =>
                other.Number > payment.Number && other is { Receipt: null, Versions: [{ Transaction.IsEmpty: true }, ..] }
            )
                is { } forgotten
            ? $"payment {forgotten.Id} may spend its change, and the wallet has only its hash: wait until that is in a block, or give it up"
            : null;
    }

    private static Outpoint[] InputsOf(PaymentVersion version) =>
        Inputs.GetValue(version, static version =>
            version.Transaction.IsEmpty
                ? []
                : [.. Psbt.Parse(version.Transaction.Span).Value.Transaction.Inputs.Select(input => input.Spends)]
        );

    private IEnumerable<Payment> ChildrenOf(Payment payment) =>
        payment.Versions.Where(version => version.Hash is not null).SelectMany(version => Spenders[version.Hash!]);

    private List<WaitingParent> ParentsOf(PaymentVersion version, FeeRate rate) =>
        [
            .. from coin in InputsOf(version).DistinctBy(coin => coin.Transaction)
            let maker = MakerOf(coin)
            where maker is { Receipt: null }
            let parent = maker.Versions.First(made => made.Hash == coin.Transaction.ToString())
            where !parent.Raw.IsEmpty
            select WithAncestors(parent, rate),
        ];

    // What a transaction pays above the rate counts for its ancestors, and not for its children: miners can take it without them.
    private WaitingParent WithAncestors(PaymentVersion version, FeeRate rate)
    {
        var (signed, parents) = (BitcoinTransaction.Parse(version.Raw.Span).Value, ParentsOf(version, rate));
        var due = parents.Aggregate(rate.For(signed.VirtualSize), (sum, parent) => sum + parent.Shortfall);
        return new WaitingParent(
            signed.Id,
            1 + parents.Sum(parent => parent.Count),
            signed.VirtualSize + parents.Sum(parent => parent.VirtualSize),
            version.MaxFee.TryToUInt64(out var fee) && fee < due ? due - fee : 0
        )
        {
            Transaction = version.Raw,
        };
    }
}
