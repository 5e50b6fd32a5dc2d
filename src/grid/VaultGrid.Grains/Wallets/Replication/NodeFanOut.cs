namespace VaultGrid.Grains.Wallets;

/// <summary>
/// One round of parallel calls to the log's nodes. Calls that are still running when a quorum is reached finish in the background.
/// </summary>
internal sealed class NodeFanOut(IReadOnlyList<(NodeId Node, Task<Outcome<HolderFile>> Answer)> calls)
{
    /// <summary>The nodes' copies of the log that were read to their ends in this round.</summary>
    public List<HolderFile> Answered => [.. Completed.Where(one => one.Answer.Refusal is null).Select(one => one.Answer.Value)];

    public Task All => Task.WhenAll(calls.Select(one => one.Answer));

    private IEnumerable<(NodeId Node, Outcome<HolderFile> Answer)> Completed =>
        calls.Where(one => one.Answer.IsCompleted).Select(one => (one.Node, one.Answer.GetAwaiter().GetResult()));

    public Refusal? ErrorFromNode(NodeId node) => Completed.FirstOrDefault(one => one.Node == node).Answer.Refusal;

    /// <summary>True if the node's enclave is too old to hold ledgers.</summary>
    public bool IsLegacyEnclave(NodeId node) => ErrorFromNode(node)?.Code == RefusalCode.InputUnsupported;

    public Task<bool> WaitForAnswersAsync(Func<List<HolderFile>, bool> areEnough) =>
        WaitForAnswersAsync(files => ValueTask.FromResult(areEnough(files)));

    /// <summary>Waits until the answers so far are enough. False if all calls have ended and they are not.</summary>
    public async Task<bool> WaitForAnswersAsync(Func<List<HolderFile>, ValueTask<bool>> areEnough)
    {
        while (true)
        {
            var pending = calls.Select(one => one.Answer).Where(answer => !answer.IsCompleted).ToList();
            if (await areEnough(Answered))
                return true;
            if (pending.Count == 0)
                return false;
            await Task.WhenAny(pending);
        }
    }
}
