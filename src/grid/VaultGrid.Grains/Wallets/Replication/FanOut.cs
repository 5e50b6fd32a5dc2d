namespace VaultGrid.Grains.Wallets;

/// <summary>One question to several holders. Those that nobody waits for any more go on by themselves.</summary>
internal sealed class FanOut(IReadOnlyList<(NodeId Node, Task<Outcome<HolderFile>> Answer)> asked)
{
    /// <summary>The files whose ends were seen since the round began.</summary>
    public List<HolderFile> Answered => [.. Ended.Where(one => one.Answer.Refusal is null).Select(one => one.Answer.Value)];

    public Task All => Task.WhenAll(asked.Select(one => one.Answer));

    private IEnumerable<(NodeId Node, Outcome<HolderFile> Answer)> Ended =>
        asked.Where(one => one.Answer.IsCompleted).Select(one => (one.Node, one.Answer.GetAwaiter().GetResult()));

    public Refusal? RefusalOf(NodeId node) => Ended.FirstOrDefault(one => one.Node == node).Answer.Refusal;

    public Task<bool> UntilAsync(Func<List<HolderFile>, bool> suffice) => UntilAsync(files => ValueTask.FromResult(suffice(files)));

    /// <summary>Waits until the answers suffice. False where all have come, and they don't.</summary>
    public async Task<bool> UntilAsync(Func<List<HolderFile>, ValueTask<bool>> suffice)
    {
        while (true)
        {
            var awaited = asked.Select(one => one.Answer).Where(answer => !answer.IsCompleted).ToList();
            if (await suffice(Answered))
                return true;
            if (awaited.Count == 0)
                return false;
            await Task.WhenAny(awaited);
        }
    }
}
