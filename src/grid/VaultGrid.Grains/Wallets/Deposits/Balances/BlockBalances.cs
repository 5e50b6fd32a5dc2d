using System.Security.Cryptography;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>An address's coin around a block.</summary>
internal readonly record struct BalanceChange(UInt256 Before, UInt256 After)
{
    public bool IsNone => Before == After;
}

/// <summary>
/// Reads balances around one block. An answer doesn't say which block it is of, so they are read twice, and together with that of a
/// control: a sender whose balance the block must have changed. <c>chain.refused</c> where the nodes lack those states.
/// </summary>
internal sealed class BlockBalances(IBalanceHistory history, BlockActivity block)
{
    private const int MaxSingleReadings = 100;

    /// <param name="addresses">Whose.</param>
    /// <param name="isExpected">True for a reading that another source confirms, so that it needs no second.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<Dictionary<string, BalanceChange>>> ReadAsync(
        IEnumerable<string> addresses,
        Func<Dictionary<string, BalanceChange>, bool> isExpected,
        CancellationToken cancellationToken
    )
    {
        List<string> each = [.. addresses.Distinct()];
        if (each.Count == 0)
            return new Dictionary<string, BalanceChange>();
        if (block.Number == 0)
            return new Refusal(RefusalCode.ChainRefused, "no state lies before block 0");

        var asked = each.Count == 1 ? AskAsync(each, cancellationToken) : AskWithControlAsync(each, cancellationToken);
        if (!(await asked).Is(out var first, out var refusal))
            return refusal;
        if (isExpected(first))
            return first;
        if (!(await AskWithControlAsync(each, cancellationToken)).Is(out var second, out refusal))
            return refusal;
        return each.Find(address => first[address] != second[address]) is { } wavering ? Wavers(wavering) : second;
    }

    /// <summary>An address's coin after any block, where two readings agree.</summary>
    public Task<Outcome<UInt256>> AfterAsync(string address, ChainBlock end, CancellationToken cancellationToken)
    {
        return RepeatedReads.UntilTwoAgreeAsync(ReadBalanceAsync, maxReads: 2, Wavers(address));

        async Task<Outcome<UInt256>> ReadBalanceAsync() =>
            (await history.BalancesAsync([address], end, cancellationToken)).Then<UInt256>(balances => balances[0]);
    }

    private static Refusal Wavers(string address) =>
        new(RefusalCode.ChainDisputed, $"the blockchain nodes give two balances of {address} for one block");

    // Drawn anew each time, so that a sender who has a contract refund the fee can't keep a block unread.
    private string? DrawControl()
    {
        var feePayers = block.Transfers.Where(transfer => transfer.To is null).Select(fee => fee.From);
        var unpaid = feePayers.Except(block.Transfers.Where(transfer => transfer.Contract is null).Select(coin => coin.To)).ToList();
        return unpaid.Count == 0 ? null : unpaid[RandomNumberGenerator.GetInt32(unpaid.Count)];
    }

    private async Task<Outcome<Dictionary<string, BalanceChange>>> AskWithControlAsync(
        List<string> addresses,
        CancellationToken cancellationToken
    )
    {
        if (DrawControl() is not { } control)
            return await AskAsync(addresses, cancellationToken);
        var together = await AskAsync([.. addresses.Prepend(control).Distinct()], cancellationToken);
        if (!together.Is(out var balances, out _) || !balances[control].IsNone)
            return together;

        // One address is read by another method than many.
        if (!(await AskAsync([control], cancellationToken)).Is(out var alone, out var refusal))
            return refusal;
        if (!alone[control].IsNone)
            return await AskSinglyAsync(addresses, cancellationToken);

        // Its fee may have been refunded. Any other change shows two states just as well.
        return history.SponsorsFees || balances.Values.Any(balance => !balance.IsNone)
            ? together
            : new Refusal(RefusalCode.ChainRefused, $"the blockchain nodes give the same state before and after block {block.Number}");
    }

    private async Task<Outcome<Dictionary<string, BalanceChange>>> AskSinglyAsync(
        List<string> addresses,
        CancellationToken cancellationToken
    )
    {
        if (addresses.Count > MaxSingleReadings)
            return new Refusal(RefusalCode.ChainDisputed, "the blockchain nodes run a call at another block than the one that it names");
        var balances = new Dictionary<string, BalanceChange>();
        foreach (var address in addresses)
        {
            if (!(await AskAsync([address], cancellationToken)).Is(out var alone, out var refusal))
                return refusal;
            balances[address] = alone[address];
        }

        return balances;
    }

    private async Task<Outcome<Dictionary<string, BalanceChange>>> AskAsync(List<string> addresses, CancellationToken cancellationToken)
    {
        var parent = new ChainBlock(block.Number - 1, block.ParentHash);
        if (!(await history.BalancesAsync(addresses, parent, cancellationToken)).Is(out var before, out var refusal))
            return refusal;
        if (!(await history.BalancesAsync(addresses, new(block.Number, block.Hash), cancellationToken)).Is(out var after, out refusal))
            return refusal;
        return addresses.Zip(before, after).ToDictionary(one => one.First, one => new BalanceChange(one.Second, one.Third));
    }
}
