using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>All that can happen in a life. New behaviour of the product gets its rows here.</summary>
internal static class StepKinds
{
    private static readonly StepKind[] KeyWork =
    [
        new("encrypt", 8, Has(Feature.Domain), (scene, dice) => scene.Domain!.EncryptAsync(dice)) { IsInEveryLife = true },
        new("rotate-domain", 5, Has(Feature.Domain), (scene, dice) => scene.Domain!.Owner.RotateAsync(dice)) { IsInEveryLife = true },
        new("attend", 3, Any, (scene, _) => scene.AttendAsync()) { IsInEveryLife = true },
        new("copy-disks", 3, Any, (scene, _) => scene.Mishaps.CopyAsync()),
        new("sign", 4, IsKeyAlone, (scene, dice) => scene.SignAsync(scene.SomeSite(dice), dice)) { IsInEveryLife = true },
        new("reject-policy", 1, IsKeyAlone, (scene, dice) => scene.Key.RejectPolicyAsync(scene.SomeSite(dice))),
        new("back-up-key", 1, IsKeyAlone, (scene, _) => scene.Key.BackUpAsync()),
        new("test-backup", 1, IsSharedAlone, (scene, _) => scene.Shared.TestBackupAsync()),
        new("freeze", 2, CanFreeze, (scene, dice) => scene.Freezing.FreezeAsync(dice)),
    ];

    // While holders change their shares or their policy, a call may have to be repeated.
    private static readonly StepKind[] KeyChanges =
    [
        new("freeze-again", 1, CanFreeze, (scene, dice) => scene.Freezing.FreezeAgainAsync(dice)),
        new("change-policy", 1, UsesKey, (scene, dice) => scene.Key.ChangePolicyAsync(scene.SomeSite(dice))),
        new("change-price", 1, UsesKey, (scene, dice) => PolicyChanges.ChangePriceAsync(scene, scene.SomeSite(dice))),
        new("change-often", 1, Has(Feature.Schnorr), (scene, dice) =>
            PolicyChanges.ChangePriceAsync(scene, scene.SomeSite(dice), PolicyChanges.Often)
        ),
        new("race-changes", 1, UsesKey, (scene, dice) => PolicyChanges.RaceAsync(scene, scene.SomeSite(dice))),
        new("open-changes", 1, IsShared, (scene, dice) => scene.Key.Changes.DecideSomeAsync(scene, dice)),
        new("overtake-removal", 2, Has(Feature.Book), (scene, _) => OvertakenRemoval.RunAsync(scene)),
        new("remove-paid-payee", 2, Has(Feature.Book), (scene, _) => PolicyChanges.RemovePaidPayeeAsync(scene)),
        new("change-payee", 2, Has(Feature.Book), (scene, _) => PolicyChanges.ChangePayeeAsync(scene.Key, scene.Desk)),
        new("refresh", 2, IsShared, (scene, dice) => scene.Shared.RefreshAsync(scene.SomeSite(dice))),
        new("reshare", 2, CanReshare, (scene, dice) => scene.Shared.ReshareAsync(scene.SomeSite(dice), dice)),
        new("restore-key", 1, CanReshare, (scene, dice) => scene.Shared.RestoreAsync(dice)),
        new("restart-nodes", 1, Any, (scene, _) => scene.Mishaps.RestartNodes()),
    ];

    private static readonly StepKind[] DeskWork =
    [
        new("pay", 20, HasWallet, (scene, dice) => scene.Orders.PayAsync(dice)) { IsInEveryLife = true },
        new("pay-burst", 12, setup => setup is { HasWallet: true, IsOneSite: true }, (scene, dice) => scene.Orders.PayBurstAsync(dice)),
        new("pay-approved", 14, HasRules, (scene, dice) => scene.Orders.PayApprovedAsync(dice)),
        new("pay-unapproved", 4, HasRules, (scene, dice) => scene.Orders.PayUnapprovedAsync(dice)),
        new("pay-batch", 8, HasRules, (scene, dice) => scene.Orders.PayBatchAsync(dice)),
        new("drain", 1, HasRules, (scene, dice) => scene.Orders.DrainAsync(dice)),
        new("fund", 2, HasRules, (scene, dice) => dice.Of(scene.Desk.PayingAccounts).Fund(scene.World.Now)),
        new("speed-up", 5, HasWallet, (scene, dice) => scene.Withdrawals.Replacements.SpeedUpAsync(scene.Withdrawals.SomeOpen(dice))),
        new("cancel", 6, HasWallet, (scene, dice) => scene.Withdrawals.Replacements.CancelAsync(scene.Withdrawals.SomeOpen(dice))),
        new("repeat-orders", 3, HasWallet, (scene, _) => scene.RepeatOrdersAsync()),
        new("change-fees", 8, HasWallet, (scene, dice) => scene.SomeChain(dice).FeeLevel = dice.Of(1, 3, 12)),
        new("deposit", 9, IsWholeDesk, (scene, dice) => scene.Business!.Deposits.DepositAsync(dice)) { IsInEveryLife = true },
        new("sweep", 5, IsWholeDesk, (scene, dice) => scene.Business!.Deposits.SweepAsync(dice.Of(scene.Desk.HotAccounts))),
        new("review", 12, Has(Feature.Screening), (scene, dice) => scene.Business!.Reviews.ReviewAsync(dice)) { IsInEveryLife = true },
        new("resend", 3, Has(Feature.Webhook), (scene, _) => scene.Business!.Intake.AskForBacklogAsync()),
        new("take-held", 2, Has(Feature.Screening), PlainSigner.TakeHeldAsync),
        new("idle", 4, HasWallet, (scene, dice) => scene.IdleAsync(TimeSpan.FromHours(dice.Of(2, 9, 27, 27)))) { RunsAlone = true },
        new("lull", 1, HasWallet, Lull.PassAsync) { RunsAlone = true },
    ];

    private static readonly StepKind[] OfGrid =
    [
        new("kill-node", 4, Any, (scene, dice) => scene.Mishaps.KillNodesAsync(dice, 1)),
        new("kill-nodes", 2, Any, (scene, dice) => scene.Mishaps.KillNodesAsync(dice, dice.Between(2, 4))),
        new("pause-node", 3, Any, (scene, dice) => scene.Mishaps.PauseNodeAsync(dice)),
        new("lie", 3, IsShared, (scene, dice) => scene.Mishaps.LieAsync(dice)),
        new("forge-counts", 4, setup => setup.IsShared && setup.Has(Feature.Total | Feature.QuorumTotal), CountForger.LieAsync),
        new("hide-freeze", 5, CanFreeze, (scene, _) => scene.Freezing.Hide()),
        new("forge-history", 1, IsSharedAlone, (scene, _) => scene.Shared.HasForgedHistory = true),
        new("forge-gap", 2, IsShared, StackedLie.PlayAsync),
        new("veto-restore", 1, IsSharedAlone, (scene, dice) => FalseVeto.PlayAsync(scene, scene.Shared, dice)),
        new("away-in-restore", 1, IsSharedAlone, AwayInRestore.PlayAsync),
        new("lose-node", 4, Any, (scene, dice) => scene.Mishaps.LoseNodes(dice, 1)),
        new("lose-two-nodes", 1, Any, (scene, dice) => scene.Mishaps.LoseNodes(dice, 2)),
        new("lose-node-in-repair", 2, IsShared, LoseNodeInRepairAsync),
        new("lose-at-word", 2, IsShared, (scene, dice) => scene.Mishaps.LoseAtWord(dice)),
        new("older-disk", 1, IsOneSite, (scene, dice) => scene.Mishaps.PutDiskBack(dice.Of(scene.Estate.Enclaves))),
        new("restore-node", 2, IsOneSite, (scene, dice) => scene.Mishaps.RestoreNodeAsync(dice.Of(scene.Estate.Enclaves))),
        new("kill-silo", 4, Any, (scene, dice) => scene.Mishaps.KillSiloAsync(dice)),
        new("fail-commits", 2, Any, (scene, dice) => scene.Mishaps.FailCommitsAsync(dice)),
        new("full-disk", 2, Any, (scene, dice) => scene.Mishaps.FillDiskAsync(dice)),
        new("failover", 8, Any, FailOverAsync),
        new("older-database", 3, Any, (scene, dice) => scene.Mishaps.RestoreDatabaseAsync(dice)),
        new("lose-database", 1, Any, (scene, dice) => scene.Mishaps.LoseDatabaseAsync(dice)),
        new("lose-site", 1, IsOneSite, LoseSiteAsync),
        new("no-spare", 1, HasWallet, (scene, _) => scene.Estate.AwaitsSpare = true),
        Lasting("slow-calls", 2, Any, "calls are slow", (scene, on) => scene.World.Network.IsSlow = on),
        Lasting("lose-calls", 3, Any, "calls get lost", (scene, on) => scene.World.Network.IsLossy = on),
        Lasting("time-out-grains", 3, Any, "calls between grains time out", (scene, on) => scene.World.Network.HasTimeouts = on),
    ];

    private static readonly StepKind[] OfChains =
    [
        new("reorganise", 3, HasWallet, (scene, dice) => scene.SomeChain(dice).Ledger.Reorganise(dice.Between(1, SimulatedChain.Finality))),
        new("drop-pool", 2, HasWallet, (scene, dice) => scene.SomeChain(dice).Ledger.DropPool()),
        new("pools-part", 4, Has(Feature.Bitcoin), (scene, dice) =>
            ChainMishaps.AtNodeAsync(scene, scene.Bitcoin, dice, "relays nothing", scene.Bitcoin.SetApart)
        ),
        new("restart-chain-node", 2, Has(Feature.Bitcoin), (scene, dice) => scene.Bitcoin.DropPool(dice.Of(scene.Bitcoin.Nodes))),
        AtChainNode("chain-node-down", "is down", (node, on) => node.IsDown = on),
        AtChainNode("chain-node-lags", "lags", (node, on) => node.Lag = on ? 3 : 0),
        AtChainNode("chain-node-stalls", "takes no more blocks", (node, on) => node.IsStalled = on),
        new("wrong-answer", 4, HasWallet, (scene, dice) => ChainMishaps.AnswerWrongly(scene, scene.SomeChain(dice).Ledger, dice)),
        new("misread-deposits", 2, setup => setup.IsWholeDesk && setup.Has(Feature.Evm), ChainMishaps.MisreadDepositsAsync),
        new("long-outage", 1, IsWholeDesk, ChainMishaps.LongOutageAsync) { RunsAlone = true },
    ];

    public static IReadOnlyList<StepKind> Work { get; } = [.. KeyWork, .. Troubling(Part.Grid, KeyChanges), .. DeskWork];

    public static IReadOnlyList<StepKind> Mishaps { get; } =
    [
        .. Troubling(Part.Grid, OfGrid),
        .. Troubling(Part.Chain, OfChains),
        .. Troubling(
            Part.Screener,
            Lasting("screener-away", 5, Has(Feature.Screening), "the screener is away", (scene, on) => scene.Business!.Screener.IsAway = on)
        ),
        Lasting("receiver-away", 5, Has(Feature.Webhook), "the receiver is away", (scene, on) => scene.Business!.Intake.IsAway = on),
    ];

    private static IEnumerable<StepKind> Troubling(Part part, params StepKind[] kinds) =>
        kinds.Select(kind => kind with { Troubles = part });

    private static StepKind Lasting(string name, int weight, Func<Setup, bool> fits, string what, Action<Scene, bool> set) =>
        new(name, weight, fits, (scene, dice) => scene.Mishaps.LastAsync(what, dice, on => set(scene, on)));

    private static StepKind AtChainNode(string name, string what, Action<MemoryNode, bool> set) =>
        new(name, 2, HasWallet, (scene, dice) => ChainMishaps.AtNodeAsync(scene, scene.SomeChain(dice).Ledger, dice, what, set));

    private static Func<Setup, bool> Has(Feature feature) => setup => setup.Has(feature);

    private static bool Any(Setup setup) => true;

    private static bool UsesKey(Setup setup) => !setup.Has(Feature.OwnKey);

    private static bool IsKeyAlone(Setup setup) => !setup.HasWallet;

    private static bool IsSharedAlone(Setup setup) => setup is { IsShared: true, HasWallet: false };

    private static bool CanReshare(Setup setup) => IsSharedAlone(setup) || setup.Has(Feature.SpareNode);

    private static bool CanFreeze(Setup setup) => UsesKey(setup) && setup.IsOneSite;

    private static bool IsOneSite(Setup setup) => setup.IsOneSite;

    private static bool IsShared(Setup setup) => setup.IsShared;

    private static bool HasWallet(Setup setup) => setup.HasWallet;

    private static bool HasRules(Setup setup) => setup.HasRules;

    private static bool IsWholeDesk(Setup setup) => setup.IsWholeDesk;

    // A backend that has seen the failure is quicker than any check in the background.
    private static async Task FailOverAsync(Scene scene, Dice dice)
    {
        await scene.Mishaps.FailOverAsync(dice);
        scene.World.Reach(Mark.Failover);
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

    extension(Scene scene)
    {
        private SharedKey Shared => (SharedKey)scene.Key;

        private Desk Desk => scene.Business!.Desk;

        private Orders Orders => scene.Business!.Orders;

        private Withdrawals Withdrawals => scene.Business!.Withdrawals;

        private MemoryBitcoin Bitcoin => (MemoryBitcoin)scene.Desk.Chains[^1].Ledger;

        private SimulatedChain SomeChain(Dice dice) => dice.Of(scene.Desk.Chains);

        private Site SomeSite(Dice dice) => dice.Of(scene.Estate.Sites);
    }
}
