using System.Security.Cryptography;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Client.Testing;

/// <summary>The commands on an account's payments.</summary>
internal sealed partial class MemoryPayments(MemoryAccount account)
{
    public const string Caller = "vaultgrid://client/" + InMemoryGrid.ClientName;

    private const int MostUnderWay = 1024;

    private static readonly string[] States = [Unsigned, Signed, Sent, Included, Unknown, Final, Reverted, Cancelled, Dropped];

    private readonly List<MemoryPayment> _all = [];
    private readonly Dictionary<string, MemoryPayment> _byId = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<MemoryPayment> All => _all;

    public PaymentDrafts Drafts { get; } = new(account);

    private DateTimeOffset Now => account.Wallet.Time.GetUtcNow();

    public RequestId NewRequest() => RequestId.At(Now, RandomNumberGenerator.GetBytes(16));

    public Outcome<PaymentStatus> Get(string id) => Find(id).Then<PaymentStatus>(payment => payment.Status);

    public Outcome<Page<PaymentStatus>> List(PageQuery query)
    {
        var state = (query as PaymentQuery)?.State;
        return state is null || States.Contains(state)
            ? Pages.NewestFirst(
                _all.Select(payment => payment.Status with { Unsigned = null }),
                each => (state ?? each.State) == each.State,
                query
            )
            : new Refusal(RefusalCode.PageInvalid, $"state is one of {string.Join(", ", States)}");
    }

    public Outcome<PaymentStatus> Preview(PaymentOrder order) =>
        Drafts.Draft(order, []).Then<PaymentStatus>(draft => draft.Status with { Detail = "a preview: nothing was ordered" });

    public Outcome<PaymentStatus> Send(PaymentOrder order) => Order(order, NewRequest()).Then<PaymentStatus>(payment => payment.Status);

    public Outcome<PaymentStatus> PayByOwnCall(PaymentOrder order)
    {
        if (!Order(order with { CallerSigns = null }, request: null).Is(out var payment, out var refusal))
            return refusal;
        if (payment.Status.State != Unsigned)
            return payment.Status;
        if (Drafts.PermitsOwnCall(payment))
        {
            Sign(payment);
            return payment.Status;
        }

        if (payment.Status.RequestId is null)
            Drop(payment, $"cancelled by {Caller}; its id is free again", freesId: true);
        return new Refusal(
            RefusalCode.PolicyRules,
            $"no permit of '{account.Name}' lets '{InMemoryGrid.ClientName}' sign this by its own call"
        );
    }

    public Outcome<Done> Approve(RequestId request)
    {
        var waiting = _all.FindAll(payment => payment.Status.RequestId == request && payment.Status.State == Unsigned);
        waiting.ForEach(Sign);
        return waiting is [] ? Refusals.Conflict($"request {request} waits for no approvals") : default(Done);
    }

    public Outcome<Done> Reject(RequestId request, string reason)
    {
        var waiting = _all.FindAll(payment => payment.Status.RequestId == request && payment.Status.State == Unsigned);
        foreach (var payment in waiting)
        {
            payment.Status = payment.Status with { Rejected = true };
            Drop(payment, $"rejected by admin/1: {reason}", freesId: payment.Status.Batch is not null);
        }

        return waiting is [] ? Refusals.Conflict($"request {request} waits for no approvals") : default(Done);
    }

    public Outcome<PaymentStatus> SpeedUp(string id, ReplacementOrder order) =>
        Find(id)
            .Then(payment =>
                order.Replaces is not null && payment.Status.Transactions.SkipLast(1).Any(earlier => earlier.Hash == order.Replaces)
                    ? payment.Status
                    : Replace(payment, payment.Cancels)
            );

    public Outcome<PaymentStatus> Cancel(string id, ReplacementOrder order)
    {
        if (!Find(id).Is(out var payment, out var refusal))
            return refusal;
        if (order.GiveUp is true && payment.Status.State != Dropped)
            return Refusals.Conflict("only a payment whose state is 'unknown' is given up; others are cancelled");
        if (payment.Status.State == Unsigned)
            Drop(payment, $"cancelled by {Caller}", order.FreeId is true);
        if (order.FreeId is true && payment.Status.IdIsFree is not true)
            return Refusals.Conflict("only a payment that waits for its first signature gives its id back");
        return payment.Status.State == Dropped || payment.Cancels ? payment.Status : Replace(payment, cancels: true);
    }

    public Outcome<Done> Revert(string id) =>
        Find(id)
            .Then<Done>(payment =>
            {
                if (!payment.IsInNoBlock)
                    return Refusals.Conflict($"the payment is {payment.Status.State} already");
                payment.Reverts = true;
                return default(Done);
            });

    /// <summary>Null where an id may be ordered.</summary>
    public Refusal? CheckFree(string id) =>
        _byId.GetValueOrDefault(id)?.Status switch
        {
            { } known when known.Id != id => Refusals.Twin(id, known.Id),
            { IdIsFree: not true } known => Refusals.Conflict(
                $"'{id}' is another order, of {known.Amount} {known.Asset} to {known.To}; take a new id only for a second payment"
            ),
            _ => null,
        };

    public Refusal? CheckRoom(int more) =>
        _all.Count(payment => !IsEnd(payment.Status.State)) + more <= MostUnderWay
            ? null
            : new Refusal(RefusalCode.WalletLimit, $"an account has at most {MostUnderWay} payments under way");

    public MemoryPayment Add(MemoryPayment payment, RequestId? request)
    {
        // A real payment closes a gap as well.
        if (_all.Find(other => IsOpenFiller(other) && other.Status.Nonce == payment.Status.Nonce) is { } filler)
            Move(filler, Dropped, $"payment {payment.Status.Id} takes its nonce");
        if (_byId.Remove(payment.Status.Id, out var freed))
            _all.Remove(freed);
        _all.Add(_byId[payment.Status.Id] = payment);
        payment.Status = payment.Status with { RequestId = request };
        if (request is null)
            Move(payment, Unsigned, "waits for the caller's signature", ReasonKind.CallerSignature);
        else
            Move(payment, Unsigned, "waits for approvals", ReasonKind.ApprovalsMissing);
        return payment;
    }

    private Outcome<MemoryPayment> Order(PaymentOrder order, RequestId? request)
    {
        if (CheckFree(order.Id) is not { } taken)
            return CheckRoom(1) ?? Drafts.Draft(order, []).Then<MemoryPayment>(draft => Add(draft, request));
        var known = _byId[order.Id];
        return known.Status.Id == order.Id && Drafts.Repeats(order, known) ? known : taken;
    }

    private Outcome<MemoryPayment> Find(string id)
    {
        if (Refusals.CheckId(id) is { } malformed)
            return malformed;
        return _byId.TryGetValue(id, out var payment) && payment.Status.Id == id
            ? payment
            : new Refusal(RefusalCode.ResourceUnknown, $"the account '{account.Name}' has no payment '{id}'");
    }
}
