namespace VaultGrid.Chain.Bitcoin;

/// <summary>Fits coins beside given outputs: into the weight that nodes pass on, and into the bytes that a PSBT may have.</summary>
internal sealed class CoinPacking(AccountScripts account, PreviousTransactions previous, PlannedOutput[] outputs, int maxPsbtLength)
{
    private readonly int _mostInputs = new SignedSize(account, outputs.Select(output => output.Script)).MostInputs;
    private readonly int _room = maxPsbtLength - PsbtBuilder.LengthOf(account, outputs);

    /// <summary>The first of the coins that fits alone, or none.</summary>
    public async Task<Outcome<List<Coin>>> FirstThatFitsAsync(IEnumerable<Coin> coins)
    {
        foreach (var coin in coins.Take(_mostInputs))
        {
            if (!(await LengthOfAsync(coin)).Is(out var length, out var refusal))
                return refusal;
            if (length <= _room)
                return new List<Coin> { coin };
        }

        return new List<Coin>();
    }

    /// <summary>
    /// The largest coins until they are enough. Where their previous transactions don't fit, those with the most satoshi for each byte.
    /// </summary>
    /// <param name="largestFirst">The coins.</param>
    /// <param name="isEnough">Whether so many inputs with this total suffice.</param>
    public async Task<Outcome<List<Coin>>> FillAsync(IEnumerable<Coin> largestFirst, Func<int, ulong, bool> isEnough)
    {
        var measured = new List<(Coin Coin, int Length)>();
        var (bytes, total) = (0L, 0UL);
        foreach (var coin in largestFirst.Take(_mostInputs))
        {
            if (!(await LengthOfAsync(coin)).Is(out var length, out var refusal))
                return refusal;
            measured.Add((coin, length));
            (bytes, total) = (bytes + length, total + coin.Amount);
            if (bytes <= _room && isEnough(measured.Count, total))
                break;
        }

        return bytes <= _room ? [.. measured.Select(one => one.Coin)] : Densest(measured, isEnough);
    }

    private List<Coin> Densest(List<(Coin Coin, int Length)> measured, Func<int, ulong, bool> isEnough)
    {
        var taken = new List<Coin>();
        var (room, total) = (_room, 0UL);
        foreach (var (coin, length) in measured.OrderByDescending(one => (double)one.Coin.Amount / one.Length))
        {
            if (length > room)
                continue;
            taken.Add(coin);
            (room, total) = (room - length, total + coin.Amount);
            if (isEnough(taken.Count, total))
                break;
        }

        return taken;
    }

    private async Task<Outcome<int>> LengthOfAsync(Coin coin) =>
        (await previous.ProveAsync(coin)).Then<int>(proven => PsbtBuilder.LengthOf(account, proven));
}
