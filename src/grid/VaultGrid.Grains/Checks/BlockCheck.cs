using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>Each chain that has an account is in the settings, answers, and grows.</summary>
internal sealed class BlockCheck(WalletChains chains, TimeProvider time) : IGridCheck
{
    private const string Halted =
        "if a block explorer has later blocks, mend or replace the blockchain nodes; otherwise wait for the chain, "
        + "or set its BlocksOnDemand if it makes no empty blocks";

    // An idle watcher's last look will do.
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    // Each chain's height, and when that was first seen.
    private readonly Dictionary<string, (ulong Height, long Since)> _heads = [];

    public string Name => "blocks";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round) =>
        await Task.WhenAll((await round.ChainsAsync()).Select(first => JudgeAsync(first, round.IsFresh ? TimeSpan.Zero : Recent)));

    private async Task<CheckFinding> JudgeAsync(WalletAccount first, TimeSpan age)
    {
        if (!chains.Find(first.Chain).Is(out var chain, out _))
            return Failed("it has accounts, and no blockchain nodes", "add the chain under VaultGrid:Chains, on every silo");

        var mend = $"mend or replace the blockchain nodes; 'vaultgrid chain check {chain.Name}' tries each";
        var asking = chain.Watch.GlimpseAsync(age);
        if (!await asking.EndsWithinAsync(Patience, time, CancellationToken.None))
            return Failed("its blockchain nodes don't answer in time", mend);
        if (!(await asking).Is(out var height, out var refusal))
            return Failed($"its blockchain nodes tell no height ({refusal.Detail})", mend);

        if (!_heads.TryGetValue(chain.Id, out var head) || head.Height != height)
            _heads[chain.Id] = head = (height, time.GetTimestamp());
        var stood = time.GetElapsedTime(head.Since);
        return stood > chain.LongestBlockTime && !chain.MakesBlocksOnDemand
            ? Failed($"no block after {height} for {stood.InWords()}", Halted)
            : Findings.OfChain(CheckLevel.Ok, first, $"at block {height}");

        CheckFinding Failed(string cause, string wayOut) => Findings.OfChain(CheckLevel.Failed, first, cause, wayOut);
    }
}
