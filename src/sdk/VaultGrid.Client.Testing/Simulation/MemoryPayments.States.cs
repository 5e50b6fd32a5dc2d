using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Client.Testing;

// How payments go from state to state (docs/build/payments.md, "States").
internal sealed partial class MemoryPayments
{
    /// <summary>The first nonce that no payment has, but for one that a filler only waits with.</summary>
    public long FreeNonce(IEnumerable<MemoryPayment> more)
    {
        var holding = _all.Concat(more).Where(payment => payment.Status.State != Dropped && !IsOpenFiller(payment));
        var taken = holding.Select(payment => payment.Status.Nonce).ToHashSet();
        return Enumerable.Range(0, taken.Count + 1).First(nonce => !taken.Contains(nonce));
    }

    public HashSet<long> UnsignedNonces(IEnumerable<MemoryPayment> more) =>
        [.. _all.Concat(more).Where(payment => payment.Status.State == Unsigned).Select(payment => payment.Status.Nonce!.Value)];

    public void DropExpired()
    {
        foreach (var payment in _all.FindAll(payment => payment.Status.State == Unsigned && payment.Expires <= Now))
            Drop(payment, "it expired before it was signed", freesId: false);
    }

    public void Include()
    {
        var chain = account.Wallet.Chain;
        foreach (var payment in InState(Sent))
        {
            var (transfer, fee) = (payment.Transfer, payment.Reading.Fee);
            payment.Status = payment.Status with { Block = chain.Head, Fee = EtherAmount.ToEther(fee) };
            Move(payment, Included, "waits until its block is final", ReasonKind.InProgress);
            chain.Debit(account.Address, MemoryChain.Coin, fee);
            if (payment.Cancels || payment.Reverts)
                continue;
            chain.Debit(account.Address, transfer.Asset, transfer.Amount);
            account.Wallet.Transfer(account.Address, transfer.To, transfer.Asset, transfer.Amount, payment.Status.Hash!);
        }
    }

    public void End()
    {
        foreach (var payment in InState(Included))
        {
            var (state, detail) = payment switch
            {
                { Cancels: true } => (Cancelled, $"cancelled by {Caller}"),
                { Reverts: true } => (Reverted, "its transaction reverted"),
                _ => (Final, null),
            };
            Move(payment, state, detail);
        }
    }

    private static bool IsOpenFiller(MemoryPayment payment) => payment is { Status: { FillsGap: true, State: Unsigned } };

    private List<MemoryPayment> InState(string state) =>
        [.. _all.Where(payment => payment.Status.State == state).OrderBy(payment => payment.Status.Nonce)];

    private void Sign(MemoryPayment payment)
    {
        var hash = MemoryChain.NewHash();
        payment.Status = payment.Status with { Hash = hash, Transactions = [payment.Status.Transactions[0] with { Hash = hash }] };
        Move(payment, Signed, "waits for an earlier payment", ReasonKind.EarlierPayment);
        SendInOrder();
    }

    private void Drop(MemoryPayment payment, string why, bool freesId)
    {
        payment.Status = payment.Status with { IdIsFree = freesId ? true : null };
        Move(payment, Dropped, why);
        SendInOrder();
    }

    private Outcome<PaymentStatus> Replace(MemoryPayment payment, bool cancels)
    {
        var status = payment.Status;
        if (status.State is not (Signed or Sent))
            return Refusals.Conflict($"a payment that is {status.State} can't be replaced");
        var next = status.Transactions[^1] with { Cancels = cancels, Hash = MemoryChain.NewHash() };
        payment.Status = status with { Hash = next.Hash, Transactions = [.. status.Transactions, next] };
        Move(payment, Signed, "waits for an earlier payment", ReasonKind.EarlierPayment);
        SendInOrder();
        return payment.Status;
    }

    // A signed payment is sent once all nonces before it are. Where the next one is free, the wallet orders a transfer of nothing.
    private void SendInOrder()
    {
        var gone = _all.Where(payment => payment.Status.State is not (Unsigned or Signed or Dropped));
        var sent = gone.Select(payment => payment.Status.Nonce!.Value).ToHashSet();
        var next = 0L;
        foreach (var payment in InState(Signed))
        {
            while (sent.Contains(next))
                next++;
            if (payment.Status.Nonce != next)
            {
                Fill(next);
                Block(next);
                return;
            }

            Move(payment, Sent, "waits for a block", ReasonKind.InProgress);
            sent.Add(next);
        }
    }

    private void Fill(long nonce)
    {
        var order = new PaymentOrder
        {
            Id = string.Create(CultureInfo.InvariantCulture, $"gap-{nonce}-{_all.Count + 1}"),
            To = account.Address,
            Amount = "0",
        };
        var holder = UnsignedAt(nonce);
        if (holder is null && Drafts.Draft(order, []).Is(out var filler, out _))
        {
            filler.Status = filler.Status with { FillsGap = true };
            holder = Add(filler, NewRequest());
        }

        var isPermitted = InState(Signed).Exists(later => later.Status.Nonce > nonce && later.Gaps.Contains(nonce));
        if (isPermitted && holder is { Status.FillsGap: true })
            Sign(holder);
    }

    private void Block(long nonce)
    {
        if (UnsignedAt(nonce)?.Status is not { } holder)
            return;
        foreach (var payment in InState(Signed))
            payment.Status = payment.Status with { BlockedBy = new PaymentBlockage(nonce, holder.Id, holder.RequestId) };
    }

    private MemoryPayment? UnsignedAt(long nonce) =>
        _all.Find(payment => payment.Status.State == Unsigned && payment.Status.Nonce == nonce);

    private void Move(MemoryPayment payment, string state, string? detail, RefusalReason? reason = null)
    {
        var unsigned = state == Unsigned ? payment.Status.Unsigned : null;
        payment.Status = payment.Status with
        {
            State = state,
            Detail = detail,
            Reason = reason,
            Unsigned = unsigned,
            BlockedBy = null,
            Changed = Now,
        };
        var type = payment.Status.IdIsFree is true ? EventTypes.PaymentFreed : $"payment.{state}";
        account.Wallet.Feed.Add(type, account.Name, new EventData { Payment = payment.Status with { Unsigned = null } });
    }
}
