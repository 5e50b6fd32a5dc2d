using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.Wallets;

/// <summary>What a key's holders last counted of its totals, and what has been admitted since. Not thread-safe.</summary>
internal sealed class AdmissionBook(TimeProvider time)
{
    // Holders pool once this fraction of a total is unpooled. So pooling costs the same at any rate of payments.
    private const ulong PoolingFraction = 32;

    // A caller normally signs within milliseconds, and within seconds under overload or while a signing node is down.
    private static readonly TimeSpan ClaimLife = TimeSpan.FromSeconds(20);

    // Signatures outside the wallet use room up unseen.
    private static readonly TimeSpan CountsLife = TimeSpan.FromMinutes(1);

    private static readonly Refusal InDoubt = new(
        RefusalCode.GridUnavailable,
        "payments that are being signed may take the room that this one needs; the order may be repeated"
    )
    {
        Reason = ReasonKind.Contention,
    };

    private readonly Dictionary<string, (TotalsClaim Claim, DateTimeOffset Admitted)> _open = [];

    // By total: the claims that were settled since the last reading began, which its counts may or may not have.
    private readonly Dictionary<Hash256, UInt256> _settled = [];

    // The last claims that ran out, by payment. The wallet never heard whether their callers had them signed.
    private readonly RecentlyUsed<string, TotalsClaim> _unconfirmed = new(capacity: 4096);
    private Dictionary<Hash256, Counted> _counts = [];
    private DateTimeOffset _read;

    public static TotalsVerdict Admitted { get; } = new(Total: null, Refusal: null);

    /// <summary>The key as of the last reading.</summary>
    public WalletKey? Key { get; private set; }

    public bool IsWorthPooling =>
        _counts.Values.Any(total =>
            total.View.HasNewHolder
            || total.Unpooled?.Plus(_settled.GetValueOrDefault(total.View.Name)) > total.View.Limit.Most.Divide(PoolingFraction, out _)
        );

    /// <summary>Takes the holders' counts. One reading runs at a time.</summary>
    public async Task ReadAsync(WalletKey key, Func<Task<List<TotalView>>> read)
    {
        SettleExpired();
        var (began, counted) = (time.GetUtcNow(), _settled.ToList());
        var views = await read();
        foreach (var (total, amount) in counted)
            _settled[total] = _settled[total].Minus(amount);
        (Key, _read, _counts) = (key, began, views.ToDictionary(view => view.Name, view => new Counted(view)));
    }

    /// <summary>Admits a claim by recent counts, if it fits whichever holders sign it.</summary>
    public bool TryAdmitWithoutReading(TotalsClaim claim)
    {
        SettleExpired();
        if (claim.NeedsFreshCounts || Key?.PolicyHash != claim.Policy || !time.GetUtcNow().IsWithin(CountsLife, _read))
            return false;
        if (!claim.Uses.All(use => use.Amount.Plus(Uncounted(use.Total, claim)) <= _counts.GetValueOrDefault(use.Total)?.LeastRoomAlone))
            return false;
        Reserve(claim);
        return true;
    }

    /// <summary>Decides by counts that were just read. A total that the holders didn't state is left to the enclaves.</summary>
    public TotalsVerdict Decide(TotalsClaim claim)
    {
        // Holders may have counted this very payment, whose signature was then lost. They charge nothing for its repetition.
        var isLeftToEnclaves =
            Key?.PolicyHash != claim.Policy || _open.ContainsKey(claim.Payment) || _unconfirmed.Find(claim.Payment) is not null;
        TotalsVerdict? doubt = null;
        foreach (var (name, amount) in isLeftToEnclaves ? [] : claim.Uses)
        {
            var uncounted = Uncounted(name, claim);
            if (!_counts.TryGetValue(name, out var total) || amount.Plus(uncounted) <= total.Available)
                continue;

            // The counts may have caught a payment that only some of its signers had admitted, which then weighs several times.
            if (amount > total.Available.Plus(uncounted.Times(total.View.Parts)))
                return new(name, Refused.Of(TotalText.Explain(WalletRefusals.NotPermitted(claim.KeyId), [(total.View, amount)])));
            doubt ??= new(name, Refused.Of(InDoubt));
        }

        if (doubt is null)
            Reserve(claim);
        return doubt ?? Admitted;
    }

    public void Settle(string payment)
    {
        if (!_open.Remove(payment, out var open))
            return;
        foreach (var (total, amount) in open.Claim.Uses)
            _settled[total] = _settled.GetValueOrDefault(total).Plus(amount);
    }

    private void Reserve(TotalsClaim claim)
    {
        if (claim.Reserves)
            _open[claim.Payment] = (claim, time.GetUtcNow());
    }

    private void SettleExpired()
    {
        var now = time.GetUtcNow();
        foreach (var (claim, _) in _open.Values.Where(open => !now.IsWithin(ClaimLife, open.Admitted)).ToList())
        {
            Settle(claim.Payment);
            _unconfirmed.Set(claim.Payment, claim);
        }
    }

    // What other payments may take of a total beyond its counts.
    private UInt256 Uncounted(Hash256 total, TotalsClaim beside)
    {
        var open =
            from other in _open.Values
            where other.Claim.Payment != beside.Payment
            from use in other.Claim.Uses
            where use.Total == total
            select use.Amount;
        return open.Total().Plus(_settled.GetValueOrDefault(total));
    }

    // A view computes each figure anew.
    private sealed record Counted(TotalView View)
    {
        public UInt256 Available { get; } = View.AvailableAt(View.Now);

        public UInt256 LeastRoomAlone { get; } = View.LeastRoomAlone;

        public UInt256? Unpooled { get; } = View.Unpooled;
    }
}
