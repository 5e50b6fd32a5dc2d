using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Testing;

/// <summary>Carries the SDK's operations to the simulation. Each is written and read by its route, as between client and relay.</summary>
internal sealed class InMemoryTransport : IOperationTransport
{
    private static readonly Refusal Away = new(RefusalCode.GridUnavailable, "the grid can't be reached: no connection");

    private readonly MemoryWallet _wallet;
    private readonly Dictionary<IOperation, Delegate> _handlers = [];
    private volatile bool _isAway;

    public InMemoryTransport(MemoryWallet wallet)
    {
        _wallet = wallet;
        On(GridOperations.GetGrid, _ => new GridStatus("memory", "0", [new ClusterSummary(new(1), 1, 1)]));
        On(WalletOperations.ListWalletChains, _ => new Page<WalletChain>([MemoryChain.Status], null));
        On(WalletOperations.OpenWalletAccount, opening => wallet.Open(opening, []));
        On(WalletOperations.ListWalletAccounts, wallet.ListAccounts);
        On(WalletOperations.FindPayment, wallet.FindPayment);
        On(WalletOperations.GetWalletAccount, name => In<WalletAccountStatus>(name, account => account.Status));
        On(WalletOperations.GetBalances, name => In<Page<AssetBalance>>(name, account => account.Balances()));
        On(WalletOperations.GetAddressBook, name => In<Page<BookEntry>>(name, _ => new Page<BookEntry>([], null)));

        On(WalletOperations.PreviewPayment, call => In(call.Account, account => account.Payments.Preview(call.Body)));
        On(WalletOperations.SendPayment, call => In(call.Account, account => account.Payments.Send(call.Body)));
        On(WalletOperations.GetPayment, call => In(call.Account, account => account.Payments.Get(call.Payment)));
        On(WalletOperations.ListPayments, call => In(call.Account, account => account.Payments.List(call.Page)));
        On(WalletOperations.SpeedUpPayment, call => In(call.Account, account => account.Payments.SpeedUp(call.Payment, call.Body)));
        On(WalletOperations.CancelPayment, call => In(call.Account, account => account.Payments.Cancel(call.Payment, call.Body)));

        On(BatchOperations.PreviewBatch, call => In(call.Account, account => account.Batches.Preview(call.Body)));
        On(BatchOperations.SendBatch, call => In(call.Account, account => account.Batches.Send(call.Body)));
        On(BatchOperations.GetBatch, call => In(call.Account, account => account.Batches.Get(call.Batch)));
        On(BatchOperations.CancelBatch, call => In(call.Account, account => account.Batches.Cancel(call.Batch, call.Body)));

        On(DepositOperations.IssueDepositAddresses, call => In(call.Account, account => account.Deposits.Issue(call.Body)));
        On(DepositOperations.ListDepositAddresses, call => In(call.Account, account => account.Deposits.ListAddresses(call.Query)));
        On(DepositOperations.ListDeposits, call => In(call.Account, account => account.Deposits.List(call.Query)));
        On(DepositOperations.GetWatch, name => In<WatchStatus>(name, account => account.Deposits.Status));
        On(DepositOperations.WatchAccount, call => In<WatchStatus>(call.Account, account => account.Deposits.Watch()));

        On(EventOperations.GetEvent, wallet.Feed.Get);
        OnAsync(EventOperations.ListEvents, ListEventsAsync);
    }

    private delegate Task<Outcome<TAnswer>> Handler<in TArguments, TAnswer>(TArguments arguments, CancellationToken cancellationToken)
        where TAnswer : notnull;

    public bool IsAway
    {
        get => _isAway;
        set => _isAway = value;
    }

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (_handlers.GetValueOrDefault(operation) is not Handler<TArguments, TAnswer> handle)
            return Refusals.Unsupported(operation.Id);
        var request = new WrittenRequest(operation.Route.Path, operation.Route.Write(arguments));
        return (await operation.Route.ReadAsync(request).ConfigureAwait(false)).Is(out var read, out var refusal)
            ? await handle(read, cancellationToken).ConfigureAwait(false)
            : refusal;
    }

    public Outcome<T> Run<T>(Func<MemoryWallet, Outcome<T>> call)
        where T : notnull => IsAway ? Away : _wallet.InTurn(call);

    private async Task<Outcome<EventPage>> ListEventsAsync(EventQuery query, CancellationToken cancellationToken)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        waiting.CancelAfter(query.Wait);
        while (true)
        {
            var news = _wallet.Feed.News;
            var answer = Run(wallet =>
                query.Account is { } name ? wallet.Find(name).Then(_ => wallet.Feed.List(query)) : wallet.Feed.List(query)
            );
            if (!answer.Is(out var page, out _) || page.Items.Count > 0 || waiting.IsCancellationRequested)
                return answer;
            query = query with { After = page.Next };
            await news.WaitAsync(waiting.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private Outcome<T> In<T>(string account, Func<MemoryAccount, Outcome<T>> call)
        where T : notnull => _wallet.Find(account).Then(call);

    private void On<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation, Func<TArguments, Outcome<TAnswer>> handle)
        where TArguments : notnull
        where TAnswer : notnull => OnAsync(operation, (arguments, _) => Task.FromResult(Run(_ => handle(arguments))));

    private void OnAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation, Handler<TArguments, TAnswer> handle)
        where TArguments : notnull
        where TAnswer : notnull => _handlers.Add(operation, handle);
}
