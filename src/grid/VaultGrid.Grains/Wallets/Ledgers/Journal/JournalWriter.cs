using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Writes journal lines into the enclaves' audit logs.</summary>
internal sealed class JournalWriter(IGrainFactory grains, TimeProvider time)
{
    private const int EntriesPerCall = WalletNotesCall.Limit / 2;

    // The legacy journal needs one enclave's acknowledgement. The others get this long, so that a hung node delays no payment.
    private static readonly TimeSpan StragglerTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns null once each entry is stored by at least one node, or if there is no node to ask.</summary>
    public async Task<Refusal?> WriteAsync(List<NodeId> nodes, ImmutableArray<WalletNote> entries)
    {
        foreach (var some in entries.Chunk(EntriesPerCall))
        {
            if (await WriteAsync(nodes, new WalletNotesCall([.. some.SelectMany(JournalLines.Of)])) is { } refusal)
                return refusal;
        }

        return null;
    }

    /// <summary>Sends one call's lines to all nodes. Returns null once at least one node has stored them.</summary>
    public async Task<Refusal?> WriteAsync(List<NodeId> nodes, WalletNotesCall call)
    {
        var answers = nodes.ConvertAll(node => AskAsync(node, call));
        if (await RefusalOfAllAsync(answers) is { } refusal)
            return new Refusal(RefusalCode.GridUnavailable, $"no enclave takes the wallet's note ({refusal.Detail})");
        await Task.WhenAll(answers).EndsWithinAsync(StragglerTimeout, time, CancellationToken.None);
        return null;
    }

    // Silos are upgraded before enclaves, and payments must go on in between: older enclaves don't know the call.
    private static async Task<Refusal?> RefusalOfAllAsync(List<Task<Refusal?>> answers)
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
