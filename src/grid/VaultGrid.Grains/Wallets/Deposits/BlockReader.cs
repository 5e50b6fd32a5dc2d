using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads a few blocks at once, and decides when to do without a block's traces. Waiting for ever would let one heavy transaction, or one
/// long outage, stop all deposits; giving up at the first error would leave a gap after every hiccup.
/// </summary>
internal sealed class BlockReader(ChainLink chain)
{
    private const int AtOnce = 8;
    private const int Tries = 3;

    // Nodes get this many further blocks to come round. Full nodes keep the states of 128.
    private const ulong Grace = 32;

    private readonly Dictionary<ulong, int> _failures = [];
    private ulong? _afterUntraced;

    /// <summary>The first of these blocks, in order. The first refusal ends the list.</summary>
    public async Task<List<Outcome<BlockActivity>>> NextAsync(ulong from, ulong through, ulong head, CancellationToken cancellationToken)
    {
        // Blocks that were pruned come in runs.
        var givesUp = _failures.GetValueOrDefault(from) >= Tries || from == _afterUntraced;
        var numbers = Enumerable.Range(0, (int)Math.Min(through - from + 1, AtOnce)).Select(offset => from + (ulong)offset).ToList();
        var answers = await Task.WhenAll(
            numbers.Select(number => chain.ActivityAsync(number, mayLackTraces: givesUp && number + Grace < head, cancellationToken))
        );

        var read = new List<Outcome<BlockActivity>>();
        foreach (var (number, answer) in numbers.Zip(answers))
        {
            read.Add(answer);
            if (!answer.Is(out var block, out _))
            {
                _failures[number] = _failures.GetValueOrDefault(number) + 1;
                break;
            }

            _failures.Remove(number);
            if (block.LacksTraces)
                _afterUntraced = number + 1;
        }

        return read;
    }
}
