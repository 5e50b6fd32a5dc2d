using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Totals;

/// <summary>One signature under totals: has room made when its signers refuse it, and says why there is none.</summary>
/// <param name="courier">The way to the key's holders.</param>
/// <param name="ticket">SHA-256 of the bytes that the signers get.</param>
/// <param name="turns">Shared by the key's signatures.</param>
internal sealed class Shortage(CountCourier courier, Hash256 ticket, PoolingLock turns)
{
    // Other payments may take the room first, and a lying holder may ask for ever.
    private const int MaxRetries = 6;

    private IReadOnlyList<NodeId> _refusers = [];
    private StatedCounts? _stated;
    private bool _mayFit;
    private bool _wasBrokenOff;
    private int _retries;

    /// <summary>True where a holder has found a total short.</summary>
    public bool IsShort => _stated is not null;

    private Hash256 Ticket => ticket;

    /// <summary>True for the refusals that lack of room can cause. A request waits where only a permit with a delay has room.</summary>
    public static bool MayCause(RefusalCode? code) => code is RefusalCode.PolicyRules or RefusalCode.PolicyWaiting;

    /// <summary>Makes one try. <see cref="MakeRoomAsync"/> must follow one that was refused.</summary>
    /// <param name="attempt">Gives the signers whose refusal lack of room may have caused.</param>
    public Task TryAsync(Func<Task<IReadOnlyList<NodeId>>> attempt) =>
        turns.SignAsync(async () =>
        {
            _mayFit = false;
            _refusers = await attempt();
            if (_refusers.Count > 0)
                turns.Waiting.Add(this);
        });

    /// <summary>True where the same signers are worth another try.</summary>
    public async Task<bool> MakeRoomAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (_refusers.Count == 0 || _retries == MaxRetries || _stated is { CanPool: false })
                return false;

            // Read outside the lock first, so that neither another kind of refusal nor a silent holder holds other payments up.
            var stated = await courier.ReadShortAsync(_refusers, [ticket], cancellationToken);
            _stated = stated ?? _stated;
            if (stated is { CanPool: true } && turns.Waiting.Contains(this))
                await turns.PoolAsync(() => PoolAsync(cancellationToken));
            _retries += _mayFit ? 1 : 0;
            return _mayFit;
        }
        finally
        {
            turns.Waiting.Remove(this);
        }
    }

    /// <summary>The refusal, with the total that is short and whether waiting helps.</summary>
    public Refusal Explain(Refusal refusal, PolicyRules? rules)
    {
        if (refusal.Code != RefusalCode.PolicyRules || _stated is not { } stated || rules is null)
            return refusal;
        var charges = stated.All.SelectMany(one => one.Said.Wishes).Where(wish => wish.Ticket == ticket).SelectMany(wish => wish.Charges);
        var needs =
            from view in TotalView.Of(courier.Key, rules, stated)
            join charge in charges on view.Name equals charge.Total
            select (view, charge.Amount.At(view.Now));
        return TotalText.Explain(refusal, needs);
    }

    private async Task PoolAsync(CancellationToken cancellationToken)
    {
        // Another payment's pooling may have served this one.
        while (turns.Waiting.Contains(this))
        {
            var served = turns.Waiting.Take(CountCall.MaxWishes).ToList();
            var tickets = served.ConvertAll(one => one.Ticket);
            var read = await courier.ReadShortAsync(served.SelectMany(one => one._refusers).Distinct(), tickets, cancellationToken);
            var pooled = read is null ? null : await courier.PoolAsync(read, tickets, cancellationToken);
            if (cancellationToken.IsCancellationRequested)
                return;
            var last = pooled is { CanPool: true } ? pooled.StepOf(0, tickets) : null;
            foreach (var one in served.Where(turns.Waiting.Remove))
            {
                // A refresh that ends meanwhile breaks the pooling off. So can a liar each time, hence it is repeated only once.
                if (read is { CanPool: true } && last is null && !one._wasBrokenOff)
                {
                    (one._wasBrokenOff, one._mayFit) = (true, true);
                    continue;
                }

                // With what they have learned, the signers may choose another permit.
                one._mayFit = last is not null && (last.Grants(one.Ticket) || !ReferenceEquals(pooled, read));
                one._stated = pooled ?? one._stated;
            }
        }
    }
}
