namespace VaultGrid.Client;

/// <summary>Signs the decisions of a person whom a key's rules name behind <c>cases reviewed by</c> (docs/build/screening.md).</summary>
/// <param name="grid">The grid.</param>
/// <param name="identity">The reviewer's certificate and key.</param>
/// <param name="cluster">A cluster that holds the key.</param>
/// <param name="key">The hash of its birth record.</param>
public sealed class Reviewer(IVaultGrid grid, TlsIdentity identity, ClusterId cluster, Hash256 key)
{
    /// <summary>The clock that dates verdicts.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>What a reviewer can decide on a case as it stands.</summary>
    public static IReadOnlyList<ReviewDecision> ChoicesFor(ScreeningStatus status) =>
        status switch
        {
            { State: ScreeningStates.Waiting, Deposit: null } => [ReviewDecision.Clear, ReviewDecision.Refuse],
            { Deposit: null } => [],
            { State: ScreeningStates.Waiting } => [ReviewDecision.Clear, ReviewDecision.Refuse, ReviewDecision.Block],
            { State: ScreeningStates.Refused } => [ReviewDecision.Block],
            { State: ScreeningStates.Cleared or ScreeningStates.Released } => [ReviewDecision.Freeze],
            { State: ScreeningStates.Frozen } => [ReviewDecision.Clear, ReviewDecision.Refuse],
            _ => [],
        };

    /// <summary>
    /// True for one of <see cref="ChoicesFor"/>, and for repeating a reviewer's last decision. That adds no verdict, but makes sure
    /// that the account's ledger has the first.
    /// </summary>
    public static bool CanDecide(ScreeningStatus status, ReviewDecision decision) =>
        ChoicesFor(status).Contains(decision) || (IsDecidedByReviewer(status) && IsOutcomeOf(decision, status.State));

    /// <summary>A case in any state, by its id, a deposit's id, or <c>ACCOUNT/PAYMENT</c>.</summary>
    public async Task<Outcome<ScreeningStatus>> FindAsync(string name, CancellationToken cancellationToken)
    {
        var listed = await grid.Wallet.ListScreeningsAsync(cluster, key, new() { Case = name }, cancellationToken).ConfigureAwait(false);
        if (!listed.Is(out var page, out var refusal))
            return refusal;
        return page.Items.FirstOrDefault(one => one.Name() == name || one.Id.ToString() == name) is { } found
            ? found
            : new Refusal(
                RefusalCode.ResourceUnknown,
                $"this key has no case '{name}': give a case's id, a deposit's id, or ACCOUNT/PAYMENT"
            );
    }

    /// <summary>Reads what a decision signs; <c>grid.unverified</c> where it is of another key or case than the grid says.</summary>
    public Outcome<ScreeningSheet> SheetOf(ScreeningStatus status)
    {
        ArgumentNullException.ThrowIfNull(status);
        if (!ScreeningSheet.Parse(status.Sheet.Span).Is(out var sheet, out var refusal))
            return refusal;
        var isOfItsKind = status.Deposit is { } deposit
            ? sheet.Kind == SheetKind.Deposit && sheet.Uses.Contains(DepositClearance.UseOf(deposit.Id))
            : sheet.Kind != SheetKind.Deposit;
        return isOfItsKind && sheet.Key == key && sheet.Hash() == status.Id
            ? sheet
            : new Refusal(RefusalCode.GridUnverified, $"the grid shows a sheet that is not of this key's case {status.Id}");
    }

    /// <summary>
    /// Signs a decision on the case as the person has read it; <c>state.conflict</c> where somebody else decided otherwise first. Clearing
    /// an inquiry also clears its payment for one nonce, and answers that case.
    /// </summary>
    public async Task<Outcome<ScreeningStatus>> DecideAsync(
        ScreeningStatus status,
        ReviewDecision decision,
        string reason,
        CancellationToken cancellationToken
    )
    {
        if (!SheetOf(status).Is(out var sheet, out var refusal))
            return refusal;
        if (!CanDecide(status, decision))
            return Conflict(status);
        var decided = await SignAsync(status, decision, reason, cancellationToken).ConfigureAwait(false);
        if (decided.Refusal is not null || decision != ReviewDecision.Clear || sheet.Kind != SheetKind.Inquiry)
            return decided;

        if (!(await FindAsync(status.Name(), cancellationToken).ConfigureAwait(false)).Is(out var placed, out _) || placed.Id == status.Id)
            return new Refusal(
                RefusalCode.ScreeningWaits,
                "it is cleared, but could take no nonce now: clear it once more when it is back in the queue"
            );
        if (!SheetOf(placed).Is(out var payment, out refusal))
            return refusal;

        // One nonce and no other use: a decision on a payee must not pass for one on a sweep.
        if (payment.Uses is not [_] || ClearedInquiries.DoesOf(new(payment, placed)) != ClearedInquiries.DoesOf(new(sheet, status)))
            return new Refusal(RefusalCode.GridUnverified, "the payment does something else than the inquiry that you cleared");
        return await SignAsync(placed, decision, reason, cancellationToken).ConfigureAwait(false);
    }

    private static bool IsDecidedByReviewer(ScreeningStatus status) =>
        status.Verdicts is [.., var last] && status.Screeners.All(screener => last.By != $"client/{screener}");

    // Rules may block refused dust at once.
    private static bool IsOutcomeOf(ReviewDecision decision, string state) =>
        (decision, state)
            is
                (ReviewDecision.Clear, ScreeningStates.Cleared)
                or
                (ReviewDecision.Refuse, ScreeningStates.Refused)
                or
                (ReviewDecision.Refuse or ReviewDecision.Block, ScreeningStates.Blocked)
                or
                (ReviewDecision.Freeze, ScreeningStates.Frozen);

    private static Refusal Conflict(ScreeningStatus status)
    {
        var last = status.Verdicts is [.., var verdict] ? $" ({verdict.By}: {verdict.Reason})" : "";
        return new Refusal(RefusalCode.StateConflict, $"the case is {status.State}{last}, and stays so");
    }

    private async Task<Outcome<ScreeningStatus>> SignAsync(
        ScreeningStatus status,
        ReviewDecision decision,
        string reason,
        CancellationToken cancellationToken
    )
    {
        var measure = decision switch
        {
            ReviewDecision.Block => DepositMeasure.Block,
            ReviewDecision.Freeze => DepositMeasure.Freeze,
            _ => DepositMeasure.None,
        };
        var statement = VerdictStatement
            .For(status.Id, decision == ReviewDecision.Clear, Time.GetUtcNow(), reason)
            .Qualified(measure, status.Freeze);
        var signature = identity.SignStatement(statement.ToBytes(), out var signer);
        var verdict = ScreeningVerdict.Of(statement, reason, signer.Der, signature).Qualified(measure, status.Freeze);
        if (
            !(await grid.Wallet.AddVerdictAsync(cluster, key, verdict, cancellationToken).ConfigureAwait(false)).Is(
                out var after,
                out var refusal
            )
        )
            return refusal;

        return IsOutcomeOf(decision, after.State) ? after : Conflict(after);
    }
}
