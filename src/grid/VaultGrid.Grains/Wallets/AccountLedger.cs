using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account and its payments under way, as they were stored last. Changes follow each other, and the store takes one only from who knows the one before: of two activations one loses, reads anew and decides
/// again. So no nonce and no coin is handed out twice. Used on the turns of one activation.
/// </summary>
internal sealed class AccountLedger(IWalletStore store, WalletAccount account, TimeProvider time)
{
    private const int Tries = 8;

    private readonly Turns _turns = new();
    private Dictionary<string, Payment> _underWay = [];
    private bool _isCurrent;

    public WalletAccount Account { get; private set; } = account;

    /// <summary>In no order. Whoever waits while going through them takes a copy.</summary>
    public IReadOnlyCollection<Payment> UnderWay => _underWay.Values;

    /// <summary>The payments whose nonces or coins an order of this caller must leave alone.</summary>
    public IEnumerable<Payment> Holding(string? caller = null) => UnderWay;

    /// <summary>Reads what another activation has stored.</summary>
    public Task RefreshAsync() => _turns.TakeAsync(async () =>
    {
        _isCurrent = _isCurrent && (await store.FindAccountAsync(Account.Name, CancellationToken.None))!.Version == Account.Version;
        await LoadAsync();
        return true;
    });

    /// <summary>A payment, ended or not.</summary>
    public async ValueTask<Payment?> FindAsync(string id) =>
        _isCurrent && _underWay.TryGetValue(id, out var known) ? known : await store.FindPaymentAsync(Account.Name, id, CancellationToken.None);

    /// <summary>Adds a payment, which is made of the ledger as it is in its turn; where its id is taken, answers the one that has it.</summary>
    public Task<Outcome<Payment>> AddAsync(string id, Func<Outcome<Payment>> make) => DecideAsync<Outcome<Payment>>(async () =>
    {
        if (await FindAsync(id) is { FreesId: false } known) return (known, []);
        return make().Is(out var payment, out var refusal) ? (payment, [payment]) : (refusal, []);
    });

    /// <summary>Changes a payment as it is in its turn, unless it has ended.</summary>
    public Task<Payment> ChangeAsync(string id, Func<Payment, Payment> change) => DecideAsync<Payment>(async () =>
    {
        var before = (await FindAsync(id))!;
        if (before.HasEnded() || change(before) is var changed && changed == before) return (before, []);
        var after = Stamped(changed);
        return (after, [after]);
    });

    /// <summary>Changes several in one commit. One that has changed since it was looked at is left for the next look.</summary>
    public Task ChangeAsync(IReadOnlyList<(Payment Before, Payment After)> changes) => DecideAsync(() => Task.FromResult<(bool, Payment[])>(
        (true, [.. changes.Where(change => change.After != change.Before && ReferenceEquals(_underWay.GetValueOrDefault(change.Before.Id), change.Before)).Select(change => Stamped(change.After))])));

    private Payment Stamped(Payment payment) => (payment.HasEnded() ? payment.WithoutBytes() : payment) with { Changed = time.GetUtcNow().NotBefore(payment.Changed) };

    private Task<T> DecideAsync<T>(Func<Task<(T Answer, Payment[] Changed)>> decide) => _turns.TakeAsync(async () =>
    {
        for (var tried = 0; tried < Tries; tried++)
        {
            await LoadAsync();
            var (answer, changed) = await decide();
            if (changed.Length == 0 || await CommitAsync(changed)) return answer;
        }

        throw new InconsistentStateException($"Another activation keeps changing the account '{Account.Name}'.");
    });

    private async Task<bool> CommitAsync(Payment[] changed)
    {
        var next = Account with
        {
            Version = Account.Version + 1,
            Payments = Math.Max(Account.Payments, changed.Max(payment => payment.Number)),
            FinalNonces = Math.Max(Account.FinalNonces, changed.Max(payment => payment.HasEnded() && payment.Receipt is not null ? payment.Nonce + 1 : null) ?? 0),
        };
        var isStored = false;
        try
        {
            isStored = await store.CommitAsync(next, changed);
        }
        finally
        {
            // After a fault, too: perhaps the answer was lost, not the write.
            _isCurrent = isStored;
        }

        if (!isStored) return false;
        Account = next;
        foreach (var payment in changed)
        {
            if (payment.HasEnded()) _underWay.Remove(payment.Id);
            else _underWay[payment.Id] = payment;
        }

        return true;
    }

    // The account first: where its payments are newer than it, the next commit fails.
    private async Task LoadAsync()
    {
        if (_isCurrent) return;
        var stored = await store.FindAccountAsync(Account.Name, CancellationToken.None);
        var payments = await store.ListUnderWayAsync(Account.Name, CancellationToken.None);
        (Account, _underWay, _isCurrent) = (stored!, payments.ToDictionary(payment => payment.Id), true);
    }
}
