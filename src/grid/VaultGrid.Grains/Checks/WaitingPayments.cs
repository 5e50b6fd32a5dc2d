using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>
/// Lists all accounts' waiting payments as they are stored. An account with a backlog answers from memory, so that payments which wait
/// for days aren't read from the database twice a minute. The database is read for every account that doesn't.
/// </summary>
internal sealed class WaitingPayments(IWalletStore store, IGrainFactory grains, TimeProvider time)
{
    // Fewer rows cost less than a call of their account.
    private const int SmallestBacklog = 16;

    // A hung account is a cause of overdue payments, so it must leave the check time to name them.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <inheritdoc cref="IWalletStore.ListWaitingAsync"/>
    public async Task<IReadOnlyList<Payment>> ListAsync()
    {
        var backlogged = await store.ListBackloggedAsync(SmallestBacklog, CancellationToken.None);
        var answers = await Task.WhenAll(backlogged.Select(AskAsync));
        List<Payment> fromMemory = [.. answers.SelectMany(payments => payments)];
        var fromDatabase = await store.ListWaitingAsync(
            exceptAccounts: fromMemory.Select(payment => payment.Account),
            CancellationToken.None
        );
        return [.. fromMemory, .. fromDatabase];
    }

    // No fault matters, since the database has the same payments. A silo of 0.5.0 doesn't even know the call.
    private async Task<ImmutableArray<Payment>> AskAsync(WalletAccount account)
    {
        var grain = grains.GetGrain<IWalletAccountGrain>(account.Name);
        var answer = grain.ListWaitingAsync(account.Version, CancellationToken.None).WaitAsync(Patience, time);
        await ((Task)answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return answer.IsCompletedSuccessfully ? await answer : [];
    }
}
