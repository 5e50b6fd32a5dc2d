namespace VaultGrid.Simulation;

/// <summary>The wallet's side of a life: its programs, its people and its judges.</summary>
internal sealed class Business
{
    public Business(Scene scene, Desk desk)
    {
        Desk = desk;
        Model = new DeskModel(scene, desk);
        Withdrawals = new Withdrawals(desk, Model);
        Orders = new Orders(desk, Model, Withdrawals);
        Listed = new ListedFunds(desk.World);
        Deposits = new Deposits(desk, Listed);
        Screener = new ListScreener(desk);
        Reviews = new Reviews(scene, desk, Listed);
        Books = new Books(desk);
        Intake = new EventIntake(desk, Books);
        Operator = new WalletOperator(this);
        Judge = new ChainJudge(scene, desk);
        DepositJudge = new DepositJudge(this);
        Progress = new ProgressJudge(this);
        Overdue = new OverdueJudge(desk, Withdrawals);
        DatabaseAlarms = new DatabaseAlarmJudge(this);
        desk.Estate.HomeForgets += DatabaseAlarms.OnGoingBack;
        Books.Cleared += Reviews.JudgeClearance;
        foreach (var chain in desk.Chains)
        {
            chain.Sent += (payout, places) => Judge.OnSent(chain, payout, places);
            chain.Offered += () => scene.Freezing.OnOffered();
        }
    }

    public Desk Desk { get; }

    public DeskModel Model { get; }

    public Withdrawals Withdrawals { get; }

    public Orders Orders { get; }

    public ListedFunds Listed { get; }

    public Deposits Deposits { get; }

    public ListScreener Screener { get; }

    public Reviews Reviews { get; }

    public Books Books { get; }

    public EventIntake Intake { get; }

    public WalletOperator Operator { get; }

    public ChainJudge Judge { get; }

    public DepositJudge DepositJudge { get; }

    public ProgressJudge Progress { get; }

    public OverdueJudge Overdue { get; }

    public DatabaseAlarmJudge DatabaseAlarms { get; }

    /// <summary>The promises that hold after each step and each block.</summary>
    public void Check()
    {
        Judge.Check();
        DepositJudge.Check();
        Progress.CheckNonces();
        DatabaseAlarms.Check();
    }

    /// <summary>Opens and funds the accounts, and starts the programs that run from now on.</summary>
    public async Task OpenAsync(Hash256 key)
    {
        var world = Desk.World;
        foreach (var account in Desk.Accounts)
            await Desk.OpenAsync(account);
        await Intake.SubscribeAsync();
        foreach (var account in Desk.Accounts)
            account.Fund(world.Now);
        foreach (var rule in Desk.Permits().Where(_ => Desk.Setup.HasRules))
            world.Trace.Tell($"rule: {rule}");
        foreach (var chain in Desk.Chains)
            _ = world.WatchAsync(() => chain.MineAsync(Check));
        _ = world.WatchAsync(Intake.PollAsync);
        if (!Desk.IsScreened)
            return;
        _ = world.WatchAsync(() => Screener.RunAsync(key));
        await world.SleepAsync(4 * SimulatedChain.BlockSeconds);
    }
}
