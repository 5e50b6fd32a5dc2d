using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Writes notes to enclaves.</summary>
internal sealed class JournalWriter(IGrainFactory grains, TimeProvider time)
{
    private const int NotesAtOnce = WalletNotesCall.Limit / 2;

    // One enclave's disk is enough to go on. The others get this long, so that a node that hangs holds no payment up.
    private static readonly TimeSpan OthersPatience = TimeSpan.FromMilliseconds(250);

    /// <summary>Null where one of the nodes has them, or where there is no node to ask.</summary>
    public async Task<Refusal?> WriteAsync(List<NodeId> nodes, ImmutableArray<WalletNote> notes)
    {
        foreach (var some in notes.Chunk(NotesAtOnce))
        {
            if (await WriteAsync(nodes, new WalletNotesCall([.. some.SelectMany(JournalLines.Of)])) is { } refusal)
                return refusal;
        }

        return null;
    }

    /// <summary>The same for the lines of one call.</summary>
    public async Task<Refusal?> WriteAsync(List<NodeId> nodes, WalletNotesCall call)
    {
        var answers = nodes.ConvertAll(node => AskAsync(node, call));
        if (await UntakenAsync(answers) is { } refusal)
            return new Refusal(RefusalCode.GridUnavailable, $"no enclave takes the wallet's note ({refusal.Detail})");
        await Task.WhenAll(answers).EndsWithinAsync(OthersPatience, time, CancellationToken.None);
        return null;
    }

    // Silos are upgraded before enclaves, and payments must go on in between: older enclaves don't know the call.
    private static async Task<Refusal?> UntakenAsync(List<Task<Refusal?>> answers)
    {
        var refusals = new List<Refusal>();
        await foreach (var answer in Task.WhenEach(answers))
        {
            if (await answer is not { } refusal)
                return null;
            refusals.Add(refusal);
        }

        return refusals.Exists(refusal => refusal.Code == RefusalCode.InputUnsupported) ? null : refusals.FirstOrDefault();
    }

    private async Task<Refusal?> AskAsync(NodeId node, WalletNotesCall call) =>
        (await grains.Enclave(node).AskAsync(call, CancellationToken.None)).Refusal;
}
