using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Tests.Desks;
using VaultGrid.Grains.Wallets;
using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Checks;

/// <summary>The check of payments takes a backlog from its account's memory, and finds the same as in the database.</summary>
[OnLoop, Long]
public sealed class BacklogCheckTests : PayingDeskTests
{
    private const int Backlog = 20;

    private readonly WaitingCalls _calls = new();

    [Fact]
    public async Task Account_lists_the_same_payments_as_the_database()
    {
        await OpenBackloggedDeskAsync();
        Chain.IsHalted = true;
        foreach (var id in (string[])["first", "second"])
        {
            await PayByOwnCallAsync(id);
            await UntilAsync(id, Sent);
            Chain.Ledger.Mine();
            await UntilAsync(id, Included);
        }

        Assert.Equal("ok: no payment is overdue", await FindingAsync());

        var stored = await _calls.Store.ListWaitingAsync([], Cancellation);
        Assert.Equal(Backlog + 1, stored.Count);
        Assert.Equal(stored.Select(payment => payment.Id).Order(), _calls.LastAnswer.Select(payment => payment.Id).Order());
        Assert.All(_calls.LastAnswer, payment => Assert.True(payment.Versions[0].Transaction.IsEmpty));
    }

    [Fact]
    public async Task Stuck_payment_behind_a_backlog_fails_whether_or_not_its_account_answers()
    {
        const string Finding = "failed: payment stuck is still sent (underpriced) after 7 min";
        await OpenBackloggedDeskAsync();
        await StickAsync("stuck");
        await World.SleepAsync(7 * 60 + 15);
        Assert.Equal(Finding, await FindingAsync());

        _calls.Instead = () => World.SleepAsync(30);
        Assert.Equal(Finding, await FindingAsync());

        _calls.Instead = () => throw new OperationCanceledException();
        Assert.Equal(Finding, await FindingAsync());

        _calls.Instead = () => throw new TypeLoadException("as in a silo of 0.5.0");
        Assert.Equal(Finding, await FindingAsync());
    }

    [Fact]
    public async Task Payment_that_only_the_database_has_is_checked()
    {
        await OpenBackloggedDeskAsync();
        var account = await _calls.Store.FindAccountAsync(Hot, Cancellation);
        var waiting = await _calls.Store.FindPaymentAsync(Hot, "asked-0", Cancellation);
        var unknown = waiting! with { Id = "rival", Number = 1000, Ordered = waiting.Ordered.AddHours(-7) };

        // As by a second activation of the account.
        Assert.NotNull(await _calls.Store.CommitAsync(new(account!, [unknown])));

        Assert.Equal("warning: payment rival is still unsigned (approvals-missing) after 7 hours", await FindingAsync());
    }

    private async Task OpenBackloggedDeskAsync()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        Desk.Estate.Home.Configure += services => services.AddSingleton<IOutgoingGrainCallFilter>(_calls.Attach);
        await Desk.Estate.Home.RestartAsync();
        await World.SleepAsync(60);
        for (var at = 0; at < Backlog; at++)
            await AskAsync($"asked-{at}");
    }

    private async Task<string> FindingAsync()
    {
        var checks = await Desk.Grid.GetChecksAsync(Cancellation).OrSetback();
        var finding = Assert.Single(checks.Findings, finding => finding.Check == "payments");
        return $"{finding.Status}: {finding.Cause}";
    }

    /// <summary>Watches or replaces the calls of <see cref="IWalletAccountGrain.ListWaitingAsync"/>.</summary>
    private sealed class WaitingCalls : IOutgoingGrainCallFilter
    {
        private IServiceProvider? _silo;

        public IWalletStore Store => _silo!.GetRequiredService<IWalletStore>();

        public Func<Task>? Instead { get; set; }

        public ImmutableArray<Payment> LastAnswer { get; private set; } = [];

        public WaitingCalls Attach(IServiceProvider silo)
        {
            _silo = silo;
            return this;
        }

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            var isListing = context.MethodName == nameof(IWalletAccountGrain.ListWaitingAsync);
            await (isListing && Instead is not null ? Instead() : context.Invoke());
            if (isListing && context.Result is ImmutableArray<Payment> answer)
                LastAnswer = answer;
        }
    }
}
