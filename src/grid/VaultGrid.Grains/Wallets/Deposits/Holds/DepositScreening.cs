using System.Runtime.CompilerServices;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Holds the deposits of screened accounts, for one chain's watcher. A deposit, its case and its event change in one commit.
/// </summary>
internal sealed class DepositScreening(IDepositStore store, IWalletStore accounts, AccountTokens keys, DepositSenders senders)
{
    private readonly Dictionary<string, Refusal?> _read = [];

    /// <summary>Forgets which keys and senders were read. A step reads each once.</summary>
    public void BeginStep()
    {
        _read.Clear();
        senders.BeginStep();
    }

    /// <summary>Records a deposit as seen or final, and held where its key's rules say so. While nobody can tell, it stays seen.</summary>
    public async Task<Movement> MoveAsync(WatchChange change, Movement deposit, MovementState state, CancellationToken cancellationToken)
    {
        if (!_read.TryGetValue(deposit.Account, out var unread))
            unread = _read[deposit.Account] = await keys.ReadAsync(deposit.Account, cancellationToken);
        if (unread is not null && state == MovementState.Final)
            return change.Amend(deposit with { Due = change.State.Final + 1 });
        if (keys.KeyOf(deposit.Account) is not { Policy.Rules.DepositScreener: not null } key)
            return change.Move(deposit with { Screening = null }, state);
        deposit = await HeldAsync(deposit, key, change.Now, cancellationToken);
        if (state == MovementState.Seen)
            return change.Move(deposit, state);

        // After a restore of the database, a person's decision or its return may be known before it is.
        deposit = change.Move(deposit with { IsUncredited = true }, state);
        var noted = await store.Held.FindNotedAsync([deposit.Id], cancellationToken);
        return await RestoreAsync(change, deposit, noted.SingleOrDefault(), cancellationToken);
    }

    /// <summary>
    /// Brings final deposits in line with their ledger and their key's policy: restores forgotten decisions, blocks refused dust, and holds
    /// those whose clearances don't count, or that never had one.
    /// </summary>
    public async Task<Refusal?> HoldAsync(WatchChange change, IEnumerable<string> deposits, CancellationToken cancellationToken)
    {
        var final = (await store.FindMovementsAsync(deposits, cancellationToken))
            .Where(deposit => deposit.State == MovementState.Final)
            .ToDictionary(deposit => deposit.Id);
        foreach (var noted in await store.Held.FindNotedAsync(final.Keys, cancellationToken))
        {
            if (noted.Supersedes(final[noted.Id]) && final.Remove(noted.Id, out var behind))
                await RestoreAsync(change, behind, noted, cancellationToken);
        }

        foreach (var ofAccount in final.Values.GroupBy(deposit => deposit.Account))
        {
            if (await keys.ReadAsync(ofAccount.Key, cancellationToken) is { } unread)
                return unread;
            if (keys.KeyOf(ofAccount.Key) is not { } key)
                continue;
            foreach (var dust in ofAccount.Where(deposit => deposit.IsRefusedDust(key.Policy)))
                await ListAsync(change, change.Screen(dust.In(ScreeningState.Blocked)), cancellationToken);
            foreach (var deposit in ofAccount.Where(deposit => NeedsHold(deposit, key.Policy)))
                await ListAsync(change, change.Screen(await HeldAsync(deposit, key, change.Now, cancellationToken)), cancellationToken);
        }

        return null;
    }

    /// <summary>True for a deposit that is not held, and that no sweeper would take under this policy.</summary>
    public static bool NeedsHold(Movement deposit, KeyPolicy policy) =>
        policy.Rules?.DepositScreener is not null
        && (
            deposit.Screening is not { } screening
            || (screening.State is ScreeningState.Cleared or ScreeningState.Released && !screening.Clears(policy))
        );

    /// <summary>Adds a verified verdict, where it is still wanted.</summary>
    public async Task<Refusal?> JudgeAsync(WatchChange change, string id, GivenVerdict verdict, CancellationToken cancellationToken)
    {
        if (
            await store.FindMovementsAsync([id], cancellationToken)
                is not [{ State: MovementState.Final, Screening: { } screening } deposit]
            || !screening.Awaits(verdict)
        )
            return null;
        if (verdict.Clears && (change.State.Alarm is not null || !deposit.IsOnChain()))
            return new Refusal(
                RefusalCode.GridUnavailable,
                "the watcher doubts whether the chain still has the deposit's block: see 'vaultgrid wallet watch'"
            )
            {
                Reason = change.State.Alarm is null ? ReasonKind.Outage : ReasonKind.Other,
            };
        var unread = await keys.ReadAsync(deposit.Account, cancellationToken);
        if (keys.KeyOf(deposit.Account) is not { } key)
            return unread ?? new Refusal(RefusalCode.KeyUnknown, $"the key of '{deposit.Account}' is gone");
        var next = screening.With(verdict, key.Policy);
        if (!next.Holds() && screening.State != ScreeningState.Waiting && await UnderWayAsync(deposit, cancellationToken) is { } returning)
            return new Refusal(RefusalCode.WalletConflict, $"payment {returning.Id} returns the deposit: cancel it first");

        // Where its return is paid from must not change after a refusal.
        if (
            screening.IsFrozen()
            && !verdict.Clears
            && await store.Held.FindSweepAsync(deposit, cancellationToken) is { } sweep
            && !sweep.HasEnded()
        )
            return new Refusal(
                RefusalCode.WalletConflict,
                $"a sweep is moving the deposit: have 'vaultgrid wallet collect {deposit.Account}' end it, and decide again"
            );

        deposit = deposit with { Screening = next };
        if (verdict.IsOfPerson() || deposit.Freeze is not null)
            deposit = await ReviseAsync(deposit, cancellationToken);
        deposit = next.State == screening.State ? change.Amend(deposit) : change.Screen(deposit);
        if (deposit.IsRefusedDust(key.Policy))
            deposit = change.Screen(deposit.In(ScreeningState.Blocked));
        await ListAsync(change, deposit, cancellationToken);
        return null;
    }

    /// <summary>Ends the holds of the deposits that these final movements have returned.</summary>
    public async Task NoticeReturnsAsync(WatchChange change, IEnumerable<Movement> final, CancellationToken cancellationToken)
    {
        foreach (var ofAccount in final.Where(one => one.Kind == MovementKind.Outgoing).GroupBy(one => one.Account))
        {
            var left = ofAccount.Select(one => one.Transaction).ToList();
            var returning = await store.Held.ListReturningAsync(ofAccount.Select(one => one.Payer()), cancellationToken);
            foreach (var deposit in await store.FindMovementsAsync(returning, cancellationToken))
            {
                if (deposit.State == MovementState.Final && await IsReturnedAsync(deposit, left, cancellationToken))
                    await ReturnedAsync(change, deposit, cancellationToken);
            }
        }
    }

    private async Task<Movement> RestoreAsync(WatchChange change, Movement deposit, Movement? noted, CancellationToken cancellationToken)
    {
        // A backend locks the credit on deposit.frozen alone.
        if (noted?.Screening is { State: not ScreeningState.Frozen } later && later.IsFrozen() && deposit.Screening?.IsFrozen() is not true)
            change.Screen(deposit.As(noted).In(ScreeningState.Frozen));
        if (noted is not null)
            deposit = change.Screen(deposit.As(noted));
        return await IsReturnedAsync(deposit, by: null, cancellationToken)
            ? await ReturnedAsync(change, deposit, cancellationToken)
            : await ListAsync(change, deposit, cancellationToken);
    }

    private async Task<Movement> HeldAsync(Movement deposit, WalletKey key, DateTimeOffset now, CancellationToken cancellationToken) =>
        (await senders.CompleteAsync(deposit, cancellationToken)).Held(key, now);

    // The ledger knows a verdict by its revision. That also records where the deposit's sweep takes it, since a freeze holds it there.
    private async Task<Movement> ReviseAsync(Movement deposit, CancellationToken cancellationToken)
    {
        var freeze = deposit.Freeze ?? new DepositFreeze(Revision: 0, SweptTo: null, IsSwept: false);
        if (
            await store.Held.FindSweepAsync(deposit, cancellationToken) is { From: not null } sweep
            && await accounts.FindPaymentAsync(sweep.Payer, sweep.Id, cancellationToken) is { } transfer
        )
            freeze = freeze.WithSweepDestination(transfer);
        return deposit with { Freeze = freeze with { Revision = freeze.Revision + 1 } };
    }

    private async Task<Movement> ListAsync(WatchChange change, Movement deposit, CancellationToken cancellationToken)
    {
        var account = (await accounts.FindAccountAsync(deposit.Account, cancellationToken)).StillStored();
        change.List(deposit.CaseOf(account));

        // Its return is ordered from there.
        if (deposit.Screening!.Holds() && deposit.Screening.Refuser() is not null && deposit.Payer() != deposit.Account)
            change.Payers = [.. change.Payers, new DepositPayer(account, deposit.Address, deposit.Path)];
        return deposit;
    }

    private Task<Movement> ReturnedAsync(WatchChange change, Movement deposit, CancellationToken cancellationToken) =>
        ListAsync(change, change.Screen(deposit.In(ScreeningState.Returned)), cancellationToken);

    // The watcher may see a block become final before the account does.
    private async Task<bool> IsReturnedAsync(Movement deposit, IEnumerable<string?>? by, CancellationToken cancellationToken) =>
        await ReturnsAsync(deposit, cancellationToken)
            .AnyAsync(
                payment =>
                    payment.State == PaymentState.Final
                    || payment.Versions.Any(version => version is { Cancels: false, Hash: { } hash } && by?.Contains(hash) is true),
                cancellationToken
            );

    private async Task<Payment?> UnderWayAsync(Movement deposit, CancellationToken cancellationToken) =>
        await ReturnsAsync(deposit, cancellationToken)
            .FirstOrDefaultAsync(payment => !payment.HasEnded() || payment.State == PaymentState.Final, cancellationToken);

    // Ids are taken in their order.
    private async IAsyncEnumerable<Payment> ReturnsAsync(Movement deposit, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var id in DepositReturns.IdsOf(deposit.Id))
        {
            if (await accounts.FindPaymentAsync(deposit.Payer(), id, cancellationToken) is not { } payment)
                yield break;
            yield return payment;
        }
    }
}
