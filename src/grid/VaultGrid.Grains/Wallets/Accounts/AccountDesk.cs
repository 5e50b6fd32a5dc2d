using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The commands on one account. Nodes and enclaves are asked side by side; only changes of the ledger take turns. Used on the turns of one
/// activation.
/// </summary>
internal sealed partial class AccountDesk
{
    private readonly Hash256? _key;
    private readonly ILedger _notes;
    private readonly ChainLink _chain;
    private readonly AccountState _ledger;
    private readonly IChainAccount _onChain;
    private readonly PaymentWriter _writer;
    private readonly HeldFunds _held;
    private readonly PaymentScreening _screening;
    private readonly PaymentSigning _signing;
    private readonly PaymentSending _sending;
    private readonly BatchSigning _batches;
    private readonly FinalityCheck _finality;
    private readonly PaymentTracker _looking;
    private readonly ExternalTransactions _strangerBook;
    private readonly ExternalTransactionCheck _strangerGate;
    private readonly TimeProvider _time;
    private readonly SharedAnswer<Nothing> _finalBlock;
    private readonly GrainLock _drafts = new();

    public AccountDesk(
        ChainLink chain,
        AccountState ledger,
        IGrainFactory grains,
        WalletRequests requests,
        ScreeningDesk screenings,
        MemberList members,
        TotalsPreview totals,
        AuthoritiesView authorities,
        IDepositStore deposits,
        LedgerFactory keepers,
        IExternalTransactionStore strangers,
        IWalletStore accounts,
        TimeProvider time
    )
    {
        _held = new HeldFunds(chain, ledger, deposits);
        _chain = chain;
        _ledger = ledger;
        _onChain = chain.Open(ledger, _held);
        _time = time;
        _key = ledger.Account.Key;
        _notes = ledger.Account.Parent is null ? keepers.For(ledger, chain, TakeBackAsync) : new ParentLedger(grains, ledger);
        _writer = new PaymentWriter(grains, members, totals, authorities, chain, _onChain, ledger, _held, _time);
        _screening = new PaymentScreening(screenings, _onChain, ledger, _writer, _time);
        _strangerBook = new ExternalTransactions(strangers, accounts, deposits, ledger);
        var finder = _onChain.FindStrangers(_strangerBook, new AccountPast(grains, ledger, _notes));
        _strangerGate = new ExternalTransactionCheck(_onChain, finder, _strangerBook, ledger, chain.PollInterval, _time);
        _signing = new PaymentSigning(grains, requests, _onChain, ledger, _screening, _strangerGate, _time);
        Strangers = new ExternalTransactionDesk(
            chain,
            _onChain,
            ledger,
            _notes,
            _strangerBook,
            finder,
            _strangerGate,
            _writer,
            _signing,
            () => new AddressIssuer(grains, deposits, accounts, chain, ledger.Account),
            _time
        );
        _sending = new PaymentSending(_notes, _onChain, ledger, chain.PollInterval, _time);
        _batches = new BatchSigning(requests, ledger, _signing, _sending, _time);
        _finality = new FinalityCheck(chain, ledger, _time);
        _finalBlock = new SharedAnswer<Nothing>(chain.PollInterval, _time);
        _looking = new PaymentTracker(chain, _onChain, ledger, _finality, _signing, _sending, _writer);
    }

    public ExternalTransactionDesk Strangers { get; }

    // A key that is deleted or away hides only the tokens that its rules name.
    public async Task<Outcome<WalletPage<BalanceReport>>> BalancesAsync(CancellationToken cancellationToken)
    {
        var tokens = (await _writer.TermsAsync(cancellationToken)).Is(out var terms, out _) ? terms.Tokens : TokenBook.BuiltIn;
        var assets = _chain.Assets(tokens);
        await CatchUpAsync();
        await _held.RefreshAsync(terms, cancellationToken);
        if (!(await _onChain.BalancesAsync(assets.All, cancellationToken)).Is(out var balances, out var refusal))
            return refusal;
        return new WalletPage<BalanceReport>([
            .. balances.Zip(assets.All, (balance, asset) => balance with { Asset = assets.UnitOf(asset) }),
        ]);
    }

    public async Task<Outcome<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        await CatchUpAsync();
        var prepared = await _writer.PrepareAsync(order with { CallerSigns = true }, cancellationToken);
        if (!prepared.Then(make => make()).Is(out var payment, out var refusal))
            return refusal;

        // A short total is no refusal here: the order would be taken, and could wait or be approved. A repeated one may be counted already.
        var isRepeated = await _ledger.FindAsync(order.Id) is { FreesId: false };
        var shortage = isRepeated ? null : await _writer.CheckTotalsAsync([payment], order.CallerSigns, order.Caller, cancellationToken);
        return payment with { Detail = "a preview: nothing was ordered" + LimitAdvice.Of(shortage?.Detail) };
    }

    public async Task<Outcome<Payment>> OrderAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        // Whoever repeats an order after a change of policy needs a new request, and not the old one until the next round.
        if (_ledger.Open.Any(waiting => waiting.Id == order.Id && waiting.NeedsRequest()))
            await CheckKeyAsync(cancellationToken);
        if (await _ledger.FindOrderedAsync(order.Id) is not { FreesId: false } payment)
        {
            var added = await (
                _onChain.DraftsInTurn ? _drafts.TakeAsync(() => AddAsync(order, cancellationToken)) : AddAsync(order, cancellationToken)
            );

            // What a repetition lacks may be just what its first try has taken meanwhile.
            if ((added.Refusal is null ? added.Value : await _ledger.FindAsync(order.Id)) is not { FreesId: false } stored)
                return added;
            payment = stored;
        }

        if (!await _writer.RepeatsAsync(order, payment, cancellationToken))
            return Taken(payment);
        payment = await ScreenAsync(payment, cancellationToken);
        var ready = order.CallerSigns ? await PlaceClearedAsync(payment, order.FillGaps, cancellationToken) : payment;
        return ready.Is(out var placed, out var unplaced) ? await GoOnAsync(placed, isNews: false, cancellationToken) : unplaced;
    }

    public async Task<Outcome<Payment>> SubmitAsync(SubmitSignature command, CancellationToken cancellationToken)
    {
        if (await _ledger.FindAsync(command.Id) is not { } payment)
            return WalletRefusals.NoPayment(_ledger.Account.Name, command.Id);
        return (await _signing.AcceptAsync(payment, command.Transaction, command.Call)).Is(out var signed, out var refusal)
            ? await GoOnAsync(signed, isNews: false, cancellationToken)
            : refusal;
    }

    public async Task<Outcome<Payment>> ReplaceAsync(ReplacePayment command, CancellationToken cancellationToken)
    {
        if (await _ledger.FindAsync(command.Id) is not { } payment)
            return WalletRefusals.NoPayment(_ledger.Account.Name, command.Id);
        return await (
            payment.Batch?.Carrier is null
                ? ReplaceAsync(payment, command, cancellationToken)
                : ReplaceSharedAsync(payment, command, cancellationToken)
        );
    }

    private async Task<Outcome<Payment>> ReplaceAsync(Payment payment, ReplacePayment command, CancellationToken cancellationToken)
    {
        if (command.GivesUp)
            return await GiveUpAsync(payment, command.Caller, cancellationToken);
        if (command.Cancels)
        {
            if (!(await _signing.LookLastAsync(payment, cancellationToken)).Is(out var seen, out var unseen))
                return unseen;
            payment = seen;
        }

        if (command.FreesId)
            return await FreeAsync(payment, command.Caller, cancellationToken);
        if (IsRepetition(payment, command))
            return payment;
        if (command.Cancels && payment.State != PaymentState.Unknown)
            payment = await _signing.WithdrawAsync(payment, $"cancelled by {command.Caller}", cancellationToken);
        if (command.Cancels && payment.State == PaymentState.Dropped)
            return payment;
        return await OutbidAsync(payment, command, asksAnew: false, cancellationToken);
    }

    private async Task<Outcome<Payment>> OutbidAsync(
        Payment payment,
        ReplacePayment command,
        bool asksAnew,
        CancellationToken cancellationToken
    )
    {
        if (WhyNotReplaced(payment) is { } why)
            return new Refusal(RefusalCode.WalletConflict, why);
        if (!(await _writer.ReplaceAsync(payment, command, asksAnew, cancellationToken)).Is(out var next, out var refusal))
            return refusal;

        var replaced = payment.LastSigned()!.Hash;
        payment = await AddReplacementAsync(payment, next);
        if (!payment.Awaits(next))
            return new Refusal(RefusalCode.WalletConflict, WhyNotReplaced(payment) ?? "somebody else has just replaced it");
        payment = await GoOnAsync(payment, isNews: true, cancellationToken);
        if (payment.Versions[^1].Hash != replaced)
            return payment;

        // The first approvals may count no more, such as after a revocation.
        return next.ApprovedIn is null
            ? new Refusal(RefusalCode.WalletConflict, payment.Detail ?? "it is in a block already")
            : await OutbidAsync(payment, command, asksAnew: true, cancellationToken);
    }

    // Stores nothing where the payment has moved on since its replacement was made.
    private Task<Payment> AddReplacementAsync(Payment payment, PaymentVersion next)
    {
        var replaced = payment.LastSigned()!.Hash!;
        return _ledger.ChangeAsync(payment.Id, current => WhyNotReplaced(current) is null ? current.Outbid(replaced, next) : current);
    }

    private static Refusal Taken(Payment payment) =>
        new(
            RefusalCode.WalletConflict,
            $"'{payment.Id}' is another order, of {WrittenAmount.Format(payment.Amount, payment.Asset.Decimals)} {payment.Asset.Symbol} to {payment.To}; take a new id only for a second payment"
        );

    private static bool IsRepetition(Payment payment, ReplacePayment command) =>
        command.Cancels
            ? payment.Versions[^1].Cancels && payment.State is not (PaymentState.Final or PaymentState.Reverted)
            : payment.Versions[..^1].Any(version => version.Hash == command.Replaces)
                || (payment.Pending() is not null && payment.Versions.Length > 1);

    private string? WhyNotReplaced(Payment payment) =>
        payment.State switch
        {
            PaymentState.AwaitsNode or PaymentState.Sent => payment.CanBeSent()
                ? _onChain.WhyKept(payment)
                : "the wallet has only its hash",
            PaymentState.AwaitsSignature => "the payment is not signed yet; for another fee, cancel it and order it anew",
            PaymentState.Unknown => payment.Detail,
            PaymentState.Dropped => "the payment was dropped",
            _ => $"the payment is in block {payment.Receipt!.BlockNumber} already",
        };

    private async Task<Outcome<Payment>> FreeAsync(Payment payment, string caller, CancellationToken cancellationToken)
    {
        if (payment.State == PaymentState.AwaitsSignature)
            payment = await _signing.WithdrawAsync(
                payment,
                $"cancelled by {caller}; its id is free again",
                freesId: true,
                cancellationToken
            );
        if (payment.FreesId)
            return payment;
        var why = payment is { Versions: [{ MayBeSigned: true, Hash: null }] }
            ? "an enclave may have signed it, so its id stays taken; cancel it, check the chain, then take a new id"
            : "only a payment that waits for its first signature gives its id back";
        return new Refusal(RefusalCode.WalletConflict, why);
    }

    private async Task<Outcome<Payment>> GiveUpAsync(Payment payment, string caller, CancellationToken cancellationToken)
    {
        var why = $"given up by {caller} while it was unknown whether it had been paid";
        if (payment.State == PaymentState.Unknown)
            await _signing.WithdrawAsync(payment, why, cancellationToken);
        payment = await _ledger.ChangeAsync(payment.Id, current => current.GivenUp(why));
        return payment.State == PaymentState.Dropped
            ? payment
            : new Refusal(RefusalCode.WalletConflict, "only a payment whose state is 'unknown' is given up; others are cancelled");
    }

    // Nonces and coins are free unless a sibling holds them, or a payment whose final block is lost.
    // Answers why the nodes' chain can't be taken for the one that the account knows, if it can't.
    private async Task<Refusal?> CatchUpAsync()
    {
        await _ledger.Siblings.RefreshAsync();
        if (!_chain.RemembersSpends)
            return await _finality.CheckAsync();
        return (await _finalBlock.GetAsync(async () => await _finality.CheckAsync() is { } doubt ? doubt : Nothing.Value)).Refusal;
    }

    private async Task<Outcome<Payment>> AddAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        if (await CatchUpAsync() is { } doubt && !_chain.RemembersSpends)
            return doubt;
        var prepared = await _writer.PrepareAsync(order, cancellationToken);
        if (order.Sweep is null && await _strangerGate.HoldNewAsync(_writer.Ordered(order), prepared.Refusal) is { } held)
            return held;
        if (!prepared.Is(out var write, out var refusal))
            return refusal;

        // A real payment closes a gap as well, and saves its fee.
        await _signing.MakeRoomAsync(
            order.Id,
            filler => order.Nonce is { } wanted ? filler.Nonce == (ulong)wanted : Make().Is(out var payment, out _) && !payment.GivesWay,
            cancellationToken
        );

        Payment? made = null;
        var added = await _ledger.AddAsync(order.Id, () =>
            _ledger.WhyNoPlace() ?? (_ledger.Room > 0 ? Make().Then<Payment>(payment => made = payment) : NoRoom())
        );
        return added.Is(out var stored, out _) && ReferenceEquals(stored, made)
            ? await YieldToSiblingsAsync(stored, cancellationToken)
            : added;

        // Whoever has built a transaction signs it at once, and its call waits for the verdict.
        Outcome<Payment> Make() =>
            write()
                .Then<Payment>(payment =>
                    order.Transaction.IsEmpty ? _screening.Begin(payment, mayMove: order is { Sweep: null, Amount: not null }) : payment
                );
    }

    // Only payments that have come back exceed the limit, until the chain was asked about them.
    private RefusalCode LimitCode => _ledger.Open.Count > WalletLimits.Open ? RefusalCode.GridUnavailable : RefusalCode.WalletLimit;

    private Refusal NoRoom() =>
        new(
            LimitCode,
            _ledger.Open.Count < WalletLimits.Open
                ? $"the account has {WalletLimits.UnderWay} payments under way; order this one when some are final"
                : $"the account has {WalletLimits.Open} payments that are in no block; order this one when some are"
        );

    private async Task<Outcome<Payment>> YieldToSiblingsAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (!await _ledger.Siblings.HaveNonceOfAsync(payment))
            return payment;

        const string Why = "another account of this address has just taken the same nonce; the order may be repeated";
        payment = await _signing.WithdrawAsync(payment, Why, freesId: true, cancellationToken);
        return payment.FreesId ? new Refusal(RefusalCode.GridUnavailable, Why) : payment;
    }

    private async Task<Payment> GoOnAsync(Payment payment, bool isNews, CancellationToken cancellationToken)
    {
        payment = await _signing.AdvanceAsync(payment, isNews, cancellationToken);
        if (payment.State != PaymentState.AwaitsNode)
            return payment;
        await _sending.SendAsync();
        return await _ledger.GetAsync(payment.Id);
    }
}
