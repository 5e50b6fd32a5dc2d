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

    // So long at most does a payment that is being signed keep another from its turn.
    private static readonly TimeSpan TurnLife = TimeSpan.FromSeconds(4);

    // Signatures outside the wallet use room up unseen.
    private static readonly TimeSpan CountsLife = TimeSpan.FromMinutes(1);

    private static readonly Refusal InDoubt = new(
        RefusalCode.GridUnavailable,
        "payments that are being signed may take the room that this one needs; the order may be repeated"
    )
    {
        Reason = ReasonKind.Contention,
    };

    private static readonly Refusal KeeperIsAbsent = new(
        RefusalCode.GridUnavailable,
        "a node that is to sign it doesn't say what it has counted of a total; it is asked again"
    );

    private readonly Dictionary<string, (TotalsClaim Claim, DateTimeOffset Admitted)> _open = [];

    // By total: the claims that were settled since the last reading began, which its counts may or may not have.
    private readonly Dictionary<Hash256, UInt256> _settled = [];

    // The last claims that ran out, by payment. The wallet never heard whether their callers had them signed.
    private readonly RecentlyUsed<string, TotalsClaim> _unconfirmed = new(capacity: 4096);

    // The payments that wait for their turn, in order.
    private readonly List<string> _queue = [];
    private Dictionary<Hash256, Counted> _counts = [];
    private DateTimeOffset _read;
    private string? _hasTurn;
    private bool _isPooling;

    public static TotalsVerdict Admitted { get; } = new(Total: null, Refusal: null);

    /// <summary>The key as of the last reading.</summary>
    public WalletKey? Key { get; private set; }

    /// <summary>True while a payment is being signed for which holders pool anyway.</summary>
    public bool IsTurnTaken => _hasTurn is not null && IsBeingSigned(_hasTurn);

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

    /// <summary>Gives no payment the turn while holders pool in the background.</summary>
    public async Task WhilePoolingAsync(Func<Task> pool)
    {
        _isPooling = true;
        try
        {
            await pool();
        }
        finally
        {
            _isPooling = false;
        }
    }

    /// <summary>Admits a claim by recent counts, if it fits whichever holders sign it.</summary>
    public bool TryAdmitWithoutReading(TotalsClaim claim)
    {
        SettleExpired();
        if (_queue.Count > 0 || claim.NeedsFreshCounts || Key?.PolicyHash != claim.Policy || !time.GetUtcNow().IsWithin(CountsLife, _read))
            return false;
        if (!claim.Uses.All(use => WithUncounted(use, claim) <= _counts.GetValueOrDefault(use.Total)?.LeastRoomAlone))
            return false;
        Reserve(claim);
        return true;
    }

    /// <summary>Decides by counts that were just read. A total that the holders didn't state is left to the enclaves.</summary>
    public TotalsVerdict Decide(TotalsClaim claim)
    {
        TotalsVerdict? doubt = null;
        foreach (var (total, whole, amount) in NeedsOf(claim))
        {
            var name = total.View.Name;
            if (claim.NeedsFreshCounts && claim.Keepers.Intersect(total.View.Absent).Any())
                return new(name, Refused.Of(KeeperIsAbsent));

            var uncounted = Uncounted(name, claim);
            if (amount.Plus(uncounted) <= total.Available)
                continue;

            // The counts may have caught a payment that only some of its signers had admitted, which then weighs several times.
            if (amount > total.Available.Plus(uncounted.Times(total.View.Parts)))
                return new(name, Refused.Of(TotalText.Explain(WalletRefusals.NotPermitted(claim.KeyId), [(total.View, whole)])));
            doubt ??= new(name, Refused.Of(InDoubt));
        }

        if (doubt is not null)
            return doubt;

        if (claim is { Reserves: true, Uses: [var first, ..] } && !TryTakeTurn(claim))
            return new(first.Total, Refused.Of(InDoubt));
        Reserve(claim);
        return Admitted;
    }

    /// <summary>The payment no longer waits for its turn.</summary>
    public void LeaveQueue(string payment) => _queue.Remove(payment);

    public void Settle(string payment)
    {
        _unconfirmed.TryRemove(payment, out _);
        if (!_open.Remove(payment, out var open))
            return;
        foreach (var (total, amount) in open.Claim.Uses)
            _settled[total] = _settled.GetValueOrDefault(total).Plus(amount);
    }

    // The stated totals of a claim, with the room that its signers have. That of other holders than its keepers is of no use to it.
    private List<Need> NeedsOf(TotalsClaim claim)
    {
        List<Need> needs =
        [
            .. from use in Key?.PolicyHash == claim.Policy ? claim.Uses : []
            let total = _counts.GetValueOrDefault(use.Total)
            where total is not null
            let kept = claim.Keepers.IsEmpty ? total : new Counted(total.View.KeptBy(claim.Keepers))
            select new Need(kept, use.Amount, use.Amount.Minus(MayBeCounted(use.Total, claim))),
        ];
        if (needs.Count < 2)
            return needs;
        var until = needs.Max(need => need.Total.View.NeedsPoolingUntil(need.Amount));
        return until > needs[0].Total.View.Now
            ? needs.ConvertAll(need => need with { Total = new Counted(need.Total.View.OnlyPooledUntil(until)) })
            : needs;
    }

    // Holders may have counted this very own call, whose signature was then lost with its order. They charge a repetition only the rest.
    private UInt256 MayBeCounted(Hash256 total, TotalsClaim claim)
    {
        var earlier = _open.TryGetValue(claim.Payment, out var open) ? open.Claim : _unconfirmed.Find(claim.Payment);
        return claim.NeedsFreshCounts ? 0 : earlier?.Uses.FirstOrDefault(use => use.Total == total)?.Amount ?? 0;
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

    // Pooling for a payment fails beside another that only some of its signers have counted. So such a payment is signed alone, and
    // later ones queue behind it.
    private bool TryTakeTurn(TotalsClaim claim)
    {
        var needsPooling = claim.Uses.Any(use => WithUncounted(use, claim) > _counts.GetValueOrDefault(use.Total)?.RoomBeforePooling);
        var isAlone = !_isPooling && !_open.Keys.Any(other => other != claim.Payment && IsBeingSigned(other));
        if (needsPooling && !_queue.Contains(claim.Payment))
            _queue.Add(claim.Payment);
        if ((_queue is [var next, ..] && next != claim.Payment) || (needsPooling && !isAlone))
            return false;
        _hasTurn = needsPooling ? claim.Payment : _hasTurn;
        return true;
    }

    private bool IsBeingSigned(string payment) =>
        _open.TryGetValue(payment, out var open) && time.GetUtcNow().IsWithin(TurnLife, open.Admitted);

    private UInt256 WithUncounted(TotalUse use, TotalsClaim claim) => use.Amount.Plus(Uncounted(use.Total, claim));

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

    // A claim's use of a total: the whole, and the amount of it that holders surely haven't counted.
    private sealed record Need(Counted Total, UInt256 Whole, UInt256 Amount);

    // A view computes each figure anew.
    private sealed record Counted(TotalView View)
    {
        public UInt256 Available { get; } = View.AvailableAt(View.Now);

        public UInt256 LeastRoomAlone { get; } = View.LeastRoomAlone;

        public UInt256? RoomBeforePooling { get; } = View.RoomBeforePooling;

        public UInt256? Unpooled { get; } = View.Unpooled;
    }
}
