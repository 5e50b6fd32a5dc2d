namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's payments that have not ended. Those in blocks may be tens of thousands until they are final, so an order looks only at
/// the open ones. Its lists have no order, and leave out the payouts that another carries.
/// </summary>
internal sealed class PaymentsUnderWay
{
    private readonly Dictionary<string, Payment> _all = [];
    private readonly Dictionary<string, Payment> _open = [];
    private List<Payment>? _listed;
    private List<Payment>? _listedOpen;

    // No payment that is in a block has this nonce or a higher one.
    private ulong _includedBelow;

    public PaymentsUnderWay(IEnumerable<Payment> payments)
    {
        foreach (var payment in payments)
            Put(payment);
    }

    /// <summary>With the carried payouts.</summary>
    public IReadOnlyDictionary<string, Payment> ById => _all;

    public IReadOnlyCollection<Payment> All => _listed ??= [.. _all.Values.Where(payment => !payment.IsCarried())];

    /// <summary>Those that are in no block.</summary>
    public IReadOnlyCollection<Payment> Open => _listedOpen ??= [.. _open.Values];

    /// <summary>At least all that have this nonce or a higher one.</summary>
    public IReadOnlyCollection<Payment> From(ulong nonce) => nonce >= _includedBelow ? Open : All;

    public void Remove(string id)
    {
        (_listed, _listedOpen) = (null, null);
        _all.Remove(id);
        _open.Remove(id);
    }

    /// <summary>Takes a payment's next state.</summary>
    public void Put(Payment payment)
    {
        Remove(payment.Id);
        if (payment.HasEnded())
            return;
        _all[payment.Id] = payment;
        if (payment.Receipt is not null)
            _includedBelow = Math.Max(_includedBelow, payment.Nonce + 1 ?? 0);
        else if (!payment.IsCarried())
            _open[payment.Id] = payment;
    }
}
