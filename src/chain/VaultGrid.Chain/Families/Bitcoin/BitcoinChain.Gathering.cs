using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// Coins at addresses that no node's wallet watches.
public sealed partial class BitcoinChain
{
    /// <summary>
    /// A PSBT that spends all the given coins to one change address, from which its fee can be raised; <c>chain.funds</c> where one of them
    /// isn't worth its fee or doesn't fit.
    /// </summary>
    public Task<Outcome<PreparedPsbt>> PrepareGatheringAsync(
        BitcoinAccount account,
        IReadOnlyList<ReceivedOutput> outputs,
        SpendingTerms terms,
        CancellationToken cancellationToken = default
    ) => SpendReceivedAsync(account, outputs, to: null, terms, cancellationToken);

    /// <summary>The same for one coin, which is paid on to an address, less the fee.</summary>
    public Task<Outcome<PreparedPsbt>> PreparePayingOnAsync(
        BitcoinAccount account,
        ReceivedOutput output,
        LockingScript to,
        SpendingTerms terms,
        CancellationToken cancellationToken = default
    ) => SpendReceivedAsync(account, [output], to, terms, cancellationToken);

    private async Task<Outcome<PreparedPsbt>> SpendReceivedAsync(
        BitcoinAccount account,
        IReadOnlyList<ReceivedOutput> outputs,
        LockingScript? to,
        SpendingTerms terms,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(outputs);
        ArgumentNullException.ThrowIfNull(terms);
        if (Allowed(terms.Rate).Refusal is { } tooHigh)
            return tooHigh;
        if (!(await UnspentAsync(account, cancellationToken)).Is(out var watchedCoins, out var refusal))
            return refusal;

        var watched = Watched(account).Value;
        var (previous, coins) = (new PreviousTransactions(_nodes, watched, cancellationToken), new List<Coin>());
        foreach (var output in outputs)
        {
            if (previous.Add(output) is not { } coin)
                return new Refusal(
                    RefusalCode.TransactionMalformed,
                    $"a coin's transaction can't be read, or has no output {output.Output}"
                );
            coins.Add(coin);
        }

        var change = NextChange(watchedCoins);
        var selection = new CoinSelection(watched.Scripts, previous, terms, coins, change);
        var payee = to is null ? new PlannedOutput(watched.Scripts.ScriptAt(change), 0, change) : Plan(account, new Payee(to, 0));
        var prepared = await Task.Run(() => selection.SweepAsync(payee), cancellationToken);
        return prepared.Is(out var built, out _) && built.Psbt.Inputs.Length < coins.Count
            ? new Refusal(RefusalCode.ChainFunds, $"only {built.Psbt.Inputs.Length} of {coins.Count} coins fit and are worth their fee")
            : prepared;
    }
}
