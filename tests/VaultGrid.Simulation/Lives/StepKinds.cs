using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>All that can happen in a life. New behaviour of the product gets its rows here.</summary>
internal static class StepKinds
{
    public static IReadOnlyList<StepKind> Work { get; } =
    [
        new("attend", 3, Any, (scene, _) => scene.AttendAsync()) { IsInEveryLife = true },
        new("copy-disks", 3, Any, (scene, _) => scene.Mishaps.CopyAsync()),
        new("sign", 3, setup => !setup.HasWallet, (scene, dice) => scene.Key.SignAsync(scene.SomeSite(dice))),
        new("change-policy", 1, setup => !setup.HasOwnKey, (scene, dice) => scene.Key.ChangePolicyAsync(scene.SomeSite(dice))),
        new("change-routinely", 0, setup => !setup.HasOwnKey, (scene, dice) => Routine.ChangeAsync(scene, scene.SomeSite(dice), times: 1)),
        new("change-often", 0, setup => !setup.HasOwnKey, (scene, dice) => Routine.ChangeAsync(scene, scene.SomeSite(dice), Routine.Often)),
        new("pay-through-changes", 0, HasKeyAndWallet, (scene, dice) => Routine.PayThroughAsync(scene, scene.SomeSite(dice))),
        new("reject-policy", 1, setup => !setup.HasWallet, (scene, dice) => scene.Key.RejectPolicyAsync(scene.SomeSite(dice))),
        new("back-up-key", 1, setup => !setup.HasWallet, (scene, _) => scene.Key.BackUpAsync()),
        new("test-backup", 0, IsSharedAlone, (scene, _) => scene.Shared.TestBackupAsync()),
        new("refresh", 3, IsShared, (scene, dice) => scene.Shared.RefreshAsync(scene.SomeSite(dice))),
        new("reshare", 2, IsSharedAlone, (scene, dice) => scene.Shared.ReshareAsync(scene.SomeSite(dice), dice)),
        new("restore-key", 1, IsSharedAlone, (scene, dice) => scene.Shared.RestoreAsync(dice)),
        new("spend-total", 0, SignsEthereumAlone, WholeTotal.PlayAsync) { RunsAlone = true },
        new(
            "cheat-total",
            0,
            setup => SignsEthereumAlone(setup) && IsShared(setup) && IsOneSite(setup),
            (scene, dice) => new CheatedTotal(scene, dice).PlayAsync()
        )
        {
            RunsAlone = true,
        },
        new("pay", 4, HasWallet, (scene, dice) => scene.Withdrawals.PayAsync(dice)) { IsInEveryLife = true },
        new("pay-approved", 4, HasKeyAndWallet, (scene, dice) => scene.Withdrawals.PayWithApprovalsAsync(dice)),
        new("pay-out-of-turn", 2, HasKeyAndWallet, (scene, dice) => scene.Withdrawals.PayOutOfTurnAsync(dice)),
        new("pay-batch", 2, HasKeyAndWallet, (scene, dice) => scene.Withdrawals.PayBatchAsync(dice)),
        new("speed-up", 2, HasWallet, (scene, dice) => scene.Withdrawals.ReplaceAsync(dice, cancels: false)),
        new("cancel", 2, HasWallet, (scene, dice) => scene.Withdrawals.ReplaceAsync(dice, cancels: true)),
        new("repeat-orders", 3, HasWallet, (scene, _) => scene.RepeatOrdersAsync()),
        new("deposit", 4, TakesDeposits, (scene, dice) => scene.Business!.Deposits.DepositAsync(dice)),
        new("take-held", 4, setup => setup.IsScreened, HeldPlays.TakeAsync),
        new("try-every-way", 0, setup => setup.IsScreened, (scene, _) => new HeldPlays(scene).TryEveryWayAsync()) { RunsAlone = true },
        new("block-deposits", 0, setup => setup.IsScreened, (scene, _) => new ReviewPlays(scene).BlockAsync()) { RunsAlone = true },
        new("freeze-deposits", 0, setup => setup.IsScreened, (scene, _) => new ReviewPlays(scene).FreezeAsync()) { RunsAlone = true },
        new("sweep", 2, TakesDeposits, (scene, _) => scene.Business!.Deposits.SweepAsync()),
    ];

    public static IReadOnlyList<StepKind> Mishaps { get; } =
    [
        new("kill-node", 4, Any, (scene, dice) => scene.Mishaps.KillNodesAsync(dice, 1)),
        new("kill-nodes", 2, Any, (scene, dice) => scene.Mishaps.KillNodesAsync(dice, dice.Between(2, 4))),
        new("pause-node", 3, Any, (scene, dice) => scene.Mishaps.PauseNodeAsync(dice)),
        new("lie", 3, IsShared, (scene, dice) => scene.Mishaps.LieAsync(dice)),
        new("lose-node", 4, Any, (scene, dice) => scene.Mishaps.LoseNodes(dice, 1)),
        new("lose-two-nodes", 1, Any, (scene, dice) => scene.Mishaps.LoseNodes(dice, 2)),
        new("lose-node-in-repair", 2, IsShared, LoseNodeInRepairAsync),
        new("lose-at-word", 0, IsShared, (scene, dice) => scene.Mishaps.LoseAtWord(dice)),
        new("veto-restore", 0, IsSharedAlone, (scene, dice) => FalseVeto.PlayAsync(scene, scene.Shared, dice)),
        new("older-disk", 1, IsOneSite, (scene, dice) => scene.Mishaps.PutDiskBack(dice)),
        new("kill-silo", 4, Any, (scene, dice) => scene.Mishaps.KillSiloAsync(dice)),
        new("fail-commits", 2, Any, (scene, dice) => scene.Mishaps.FailCommitsAsync(dice)),
        new("failover", 4, Any, FailOverAsync),
        new("older-database", 3, Any, (scene, dice) => scene.Mishaps.RestoreDatabaseAsync(dice)),
        new("lose-database", 1, Any, (scene, dice) => scene.Mishaps.LoseDatabaseAsync(dice)),
        new("lose-site", 1, IsOneSite, LoseSiteAsync),
        new("slow-calls", 2, Any, (scene, dice) => scene.Mishaps.LastAsync("calls are slow", dice, on => scene.World.Network.IsSlow = on)),
        new("lose-calls", 3, Any, (scene, dice) => scene.Mishaps.LastAsync("calls get lost", dice, on => scene.World.Network.IsLossy = on)),
        new("away-in-restore", 0, IsSharedAlone, AwayInRestore.PlayAsync),
        new("freeze-among-liars", 0, setup => !setup.HasWallet, FreezePlays.AmongLiarsAsync),
        new("freeze-while-away", 0, setup => !setup.HasWallet && IsOneSite(setup), FreezePlays.WithHolderAwayAsync),
        new("freeze-payments", 0, TakesDeposits, FreezePlays.WithPaymentsAsync),
        new("forge-history", 1, IsSharedAlone, (scene, _) => scene.Shared.HasForgedHistory = true),
        new("no-spare", 1, HasWallet, (scene, _) => scene.Estate.AwaitsSpare = true),
        new("reorganise", 3, HasWallet, (scene, dice) => scene.Chain.Reorganise(dice.Between(1, SimulatedChain.Finality))),
        new("drop-pool", 2, HasWallet, (scene, _) => scene.Chain.DropPool()),
        new("pools-part", 4, IsBitcoin, (scene, dice) => AtChainNodeAsync(scene, dice, "relays nothing", scene.Bitcoin.SetApart)),
        new("restart-chain-node", 2, IsBitcoin, (scene, dice) => scene.Bitcoin.DropPool(dice.Of(scene.Chain.Nodes))),
        new("mine-first-version", 0, IsBitcoin, (scene, dice) => FirstVersionMined.PlayAsync(scene.Business!, scene.Bitcoin, dice)),
        new("congest", 3, HasWallet, (scene, dice) => scene.Mishaps.LastAsync("fees are high", dice, on => scene.Chain.IsCongested = on)),
        new("chain-node-down", 2, HasWallet, (scene, dice) => AtChainNodeAsync(scene, dice, "is down", (node, on) => node.IsDown = on)),
        new("chain-node-lags", 2, HasWallet, (scene, dice) => AtChainNodeAsync(scene, dice, "lags", (node, on) => node.Lag = on ? 3 : 0)),
        new("wrong-answer", 4, HasWallet, AnswerWrongly),
        new("misread-deposits", 3, setup => TakesDeposits(setup) && !setup.IsBitcoin, MisreadDepositsAsync),
    ];

    public static bool IsSharedAlone(Setup setup) => IsShared(setup) && !setup.HasWallet;

    private static bool Any(Setup setup) => true;

    private static bool SignsEthereumAlone(Setup setup) => setup is { HasWallet: false, Kind: KeyKind.Ecdsa or KeyKind.Bip32 };

    private static bool IsOneSite(Setup setup) => setup.Sites == 1;

    private static bool IsShared(Setup setup) => setup.Kind.IsShared();

    private static bool HasWallet(Setup setup) => setup.HasWallet;

    private static bool IsBitcoin(Setup setup) => setup.IsBitcoin;

    private static bool TakesDeposits(Setup setup) => HasKeyAndWallet(setup) && IsOneSite(setup);

    private static bool HasKeyAndWallet(Setup setup) => setup is { HasWallet: true, HasOwnKey: false };

    // A backend that has seen the failure is quicker than any check in the background.
    private static async Task FailOverAsync(Scene scene, Dice dice)
    {
        await scene.Mishaps.FailOverAsync(dice);
        _ = scene.World.WatchAsync(scene.RepeatOrdersAsync);
    }

    // The operator replaces a lost node, and halfway the new machine or another one is lost.
    private static async Task LoseNodeInRepairAsync(Scene scene, Dice dice)
    {
        var first = dice.Of(scene.Estate.Enclaves);
        var second = dice.Of(first, dice.Of(scene.Estate.Enclaves));
        scene.Mishaps.Lose(first);
        scene.Shared.HolderReplaced += LoseSecond;
        _ = await scene.AttendAsync().WhyNot();
        scene.Shared.HolderReplaced -= LoseSecond;

        void LoseSecond() => scene.Mishaps.Lose(second);
    }

    private static Task LoseSiteAsync(Scene scene, Dice dice)
    {
        scene.Mishaps.LoseNodes(dice, scene.Estate.Enclaves.Count);
        return dice.OneIn(2) ? scene.Mishaps.LoseDatabaseAsync(dice) : scene.Mishaps.RestoreDatabaseAsync(dice);
    }

    private static Task AtChainNodeAsync(Scene scene, Dice dice, string what, Action<MemoryNode, bool> set)
    {
        var node = dice.Of(scene.Chain.Nodes);
        return scene.Mishaps.LastAsync($"{node.Url.Host} {what}", dice, on => set(node, on));
    }

    private static void AnswerWrongly(Scene scene, Dice dice)
    {
        var (node, mistake) = (dice.Of(scene.Chain.Nodes), dice.Of(scene.Chain.WrongAnswers));
        Mislead(scene, node, mistake, after: dice.OneIn(2) ? 0 : dice.Below(8));
    }

    // Few answers about balances can be wrong, so the mistake comes with deposits in blocks that follow each other, and their rescan.
    private static async Task MisreadDepositsAsync(Scene scene, Dice dice)
    {
        var deposits = scene.Business!.Deposits;
        var address = await deposits.AddressAsync(dice);
        var first = scene.Chain.Height;
        var mistake = dice.Of(WrongAnswer.NextBalance, WrongAnswer.StaleBalance, WrongAnswer.EmptyBalance);
        Mislead(scene, dice.Of(scene.Chain.Nodes), mistake, after: dice.Below(12));
        for (var blocks = 0; blocks < 3; blocks++)
        {
            deposits.PayIn(address, dice);
            scene.Chain.Mine();
        }

        await scene.World.SleepAsync(dice.Between(4, 20));
        await deposits.RescanAsync(first);
    }

    // The same mistake twice in a row is a node that lies, which only a quorum stands.
    private static void Mislead(Scene scene, MemoryNode node, WrongAnswer mistake, int after)
    {
        if (node.IsDue(mistake))
            return;
        scene.World.Trace.Tell($"{node.Url.Host} will answer wrongly once, after {after} right answers: {mistake}");
        node.AnswerWronglyOnce(mistake, after);
    }

    extension(Scene scene)
    {
        private SharedKey Shared => (SharedKey)scene.Key;

        private Withdrawals Withdrawals => scene.Business!.Withdrawals;

        private MemoryChain Chain => scene.Business!.Desk.Chain.Ledger;

        private MemoryBitcoin Bitcoin => (MemoryBitcoin)scene.Chain;

        private Site SomeSite(Dice dice) => dice.Of(scene.Estate.Sites);
    }
}
