using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Asks the chain about an account's payments when there may be news, and records what it shows.</summary>
internal sealed class PaymentTracker(
    ChainLink chain,
    IChainAccount onChain,
    AccountState ledger,
    FinalityCheck finality,
    PaymentSigning signing,
    PaymentSending sending,
    PaymentWriter writer
)
{
    private const string UsedUp = "another transaction has used its nonce or coins";

    // Ethereum makes the payments of 32 blocks final at once. Those that a poll leaves are due at the next.
    private const int MaxInPoll = 2 * WalletLimits.Open;

    private readonly TrackingSchedule _schedule = new();
    private Refusal? _trouble;

    /// <summary>True once the chain has been asked about this account.</summary>
    public bool HasLooked { get; private set; }

    /// <summary>One poll. Answers why the chain could not be asked, if it could not.</summary>
    /// <param name="isRound">True at every tenth poll, which also looks for what seldom changes.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Refusal?> PollAsync(bool isRound, CancellationToken cancellationToken)
    {
        var (followed, barrier) = (Followed(), onChain.FirstUnsignedNonce());
        _schedule.Keep(followed);
        if (followed.Count == 0 && ledger.Account.WatchedUntil is null)
            return _trouble = null;
        if (!isRound && followed.TrueForAll(payment => TrackingSchedule.IsParked(payment, barrier) && !_schedule.IsNew(payment)))
            return _trouble;

        _trouble = await LookAsync(isRound, cancellationToken);
        if (_trouble is not null)
        {
            var hindrance = $"waits for the blockchain nodes ({_trouble.Detail})";
            await HinderAsync(Foremost(Followed()), hindrance);
        }

        return _trouble;
    }

    /// <summary>Looks for these payments now. Answers why the chain could not be asked, if it could not.</summary>
    public Task<Refusal?> LookForAsync(IReadOnlyList<Payment> payments, CancellationToken cancellationToken) =>
        RecordAsync(payments, null, cancellationToken);

    private List<Payment> Followed() => [.. ledger.UnderWay.Where(payment => !payment.NeedsRequest() && !payment.GivesWay)];

    private async Task<Refusal?> LookAsync(bool isRound, CancellationToken cancellationToken)
    {
        if (!(await chain.Watch.HeadAsync()).Is(out var head, out var refusal))
            return refusal;
        if (await finality.CheckAsync(head) is { } doubt)
            return doubt;

        var final = ledger.UnderWay.Any(IsIncluded) ? await chain.Watch.FinalHeightAsync() : 0UL;
        var (finalHeight, barrier) = (final.Refusal is null ? final.Value : default(ulong?), onChain.FirstUnsignedNonce());
        var due = Foremost(Followed().Where(payment => _schedule.IsDue(payment, head, finalHeight, barrier, isRound)));
        var trouble = due.Count == 0 ? null : await RecordAsync(due, head, cancellationToken);
        if (trouble is not null)
            return trouble;

        var hindrance = final.Refusal is { } unfinal ? $"the blockchain nodes don't say which blocks are final ({unfinal.Detail})" : null;
        var waiting = ledger.UnderWay.Where(payment => IsIncluded(payment) && !(payment.Receipt!.BlockNumber <= finalHeight));
        await HinderAsync(Foremost(waiting), hindrance);
        return null;
    }

    private static List<Payment> Foremost(IEnumerable<Payment> payments) =>
        [.. payments.OrderBy(payment => payment.Receipt?.BlockNumber).ThenBy(payment => payment.Number).Take(MaxInPoll)];

    private Task HinderAsync(List<Payment> payments, string? hindrance) =>
        ledger.ChangeAsync([
            .. payments
                .Where(payment => payment.Hindrance != hindrance)
                .Select(payment => (payment, payment with { Hindrance = hindrance })),
        ]);

    private static bool IsIncluded(Payment payment) => payment.Phase() is PaymentPhase.Included;

    private async Task<Refusal?> RecordAsync(IReadOnlyList<Payment> payments, ChainHead? head, CancellationToken cancellationToken)
    {
        if (!(await onChain.LookAsync(cancellationToken)).Is(out var find, out var refusal))
            return refusal;
        HasLooked = true;
        var sightings = new List<Sighting?>();
        foreach (var some in payments.Chunk(WalletLimits.Questions))
            sightings.AddRange(await Task.WhenAll(some.Select(find)));

        // A newer final block would hide the loss of the one before.
        if (sightings.Exists(sighting => sighting is Sighting.InBlock { IsFinal: true }) && await finality.CheckAsync() is { } doubt)
            return doubt;
        if (sightings.Exists(sighting => sighting is Sighting.InBlock))
            await ledger.Siblings.RefreshAsync();

        var changes = new List<(Payment, Payment)>();
        foreach (var (payment, sighting) in payments.Zip(sightings))
        {
            if (sighting is Sighting.Spent && signing.MayBeSentElsewhere(payment))
            {
                changes.Add((payment, payment.After(sighting)));
                continue;
            }

            // Its request tells of a signature only if the database has forgotten nothing, so a customer's payment is not dropped for it.
            if (sighting is Sighting.Spent && payment.Order is not null && payment.NeedsRequest())
            {
                await ledger.ChangeAsync(payment.Id, current => current.NeedsRequest() ? current.After(sighting) : current);
                await signing.CloseRequestAsync(payment, UsedUp, cancellationToken);
                continue;
            }

            if (sighting is Sighting.Spent or Sighting.InBlock && payment.Pending() is { RequestId: not null })
            {
                await signing.WithdrawAsync(payment, UsedUp, cancellationToken);
                continue;
            }

            if (payment.NeedsRequest())
                continue;
            if (sighting is Sighting.InBlock mined && await sending.NoteMinedAsync(payment, mined.Receipt.Hash) is not null)
                continue;
            var after = await AfterAsync(payment, sighting, cancellationToken);
            changes.Add((payment, after));
            if (head is not null && sighting is not Sighting.Unanswered)
                _schedule.Note(after, head);
        }

        await ledger.ChangeAsync(changes);
        return null;
    }

    // Where nodes offer a spent coin again, the same order makes the very same Bitcoin transaction. It counts for the earlier payment.
    private async Task<Payment?> TwinOfAsync(Payment payment, PaymentReceipt receipt)
    {
        // The payouts of a forgotten batch come back from the journal each with the hash that they share.
        if (payment.Nonce is not null || payment.Receipt is not null || payment.Versions[0].Transaction.IsEmpty)
            return null;
        var mayHaveEnded = receipt.BlockNumber <= ledger.Account.FinalBlock?.Number;
        var others = mayHaveEnded ? await ledger.ListAsync(payment.Number, WalletLimits.Open) : ledger.UnderWay;
        return others.FirstOrDefault(other =>
            other.Number < payment.Number
            && other.State != PaymentState.Dropped
            && other.Versions.Any(version => version.Hash == receipt.Hash)
        );
    }

    private async Task<Payment> AfterAsync(Payment payment, Sighting? sighting, CancellationToken cancellationToken)
    {
        if (sighting is not Sighting.InBlock found)
            return sighting is null ? payment with { Hindrance = null } : payment.After(sighting);
        if (!await ledger.Siblings.ClaimAsync(payment, found.Receipt.Hash))
            return payment.InDoubt("its transaction counts for a payment of another account of this address, and the chain paid it once");
        if (await TwinOfAsync(payment, found.Receipt) is { } twin)
            return payment.InDoubt($"its transaction counts for payment {twin.Id}, and the chain paid it once");
        if (found.Moves.IsEmpty)
            return payment.After(found);

        // Names are fixed now, so that no later policy changes a statement. A key that is away must not hold the payment up.
        var tokens = (await writer.TermsAsync(cancellationToken)).Is(out var terms, out _) ? terms.Tokens : TokenBook.BuiltIn;
        return payment.After(found with { Moves = [.. found.Moves.Select(chain.Assets(tokens).Named)] });
    }
}
