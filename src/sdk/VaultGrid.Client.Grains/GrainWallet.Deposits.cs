namespace VaultGrid.Client.Grains;

// Deposit addresses and deposits.
internal sealed partial class GrainWallet
{
    private IDepositBridgeGrain Deposits => grains.GetGrain<IDepositBridgeGrain>(IGridGrain.Key);

    public Task<Outcome<Page<DepositAddress>>> IssueAddressesAsync(
        string account,
        AddressOrder order,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync(
            () => Deposits.IssueAddressesAsync(account, [.. order.References], cancellationToken),
            issued => Mapping.ToPage(issued, DepositMapping.ToStatus)
        );

    public Task<Outcome<Page<DepositAddress>>> ListAddressesAsync(string account, AddressQuery query, CancellationToken cancellationToken)
    {
        var filter = new DepositFilter(query.After, query.Limit, query.Reference) { Address = query.Address };
        return PageAsync(query, () => Deposits.ListAddressesAsync(account, filter, cancellationToken), DepositMapping.ToStatus);
    }

    public async Task<Outcome<Page<DepositStatus>>> ListDepositsAsync(
        string account,
        DepositQuery query,
        CancellationToken cancellationToken
    )
    {
        var filter = new DepositFilter(query.After, query.Limit, query.Reference)
        {
            State = DepositMapping.StateOf(query.State),
            IsHeld = query.State switch
            {
                DepositStates.Held or DepositStates.Blocked or DepositStates.Frozen => true,
                DepositStates.Returned => false,
                _ => null,
            },
            Hold = query.State switch
            {
                DepositStates.Blocked => ScreeningState.Blocked,
                DepositStates.Frozen => ScreeningState.Frozen,
                _ => null,
            },
        };
        if (query.State is not null && !DepositStates.All.Contains(query.State))
            return new Refusal(RefusalCode.PageInvalid, $"state is one of {string.Join(", ", DepositStates.All)}");
        return await PageAsync(query, () => Deposits.ListDepositsAsync(account, filter, cancellationToken), DepositMapping.ToStatus)
            .ConfigureAwait(false);
    }

    public Task<Outcome<WatchStatus>> GetWatchAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Deposits.GetWatchAsync(account, cancellationToken), report => DepositMapping.ToStatus(account, report));

    public Task<Outcome<WatchStatus>> WatchAsync(string account, WatchOrder order, CancellationToken cancellationToken) =>
        order.RescanFrom < 0
            ? Task.FromResult<Outcome<WatchStatus>>(new Refusal(RefusalCode.InputMalformed, "a rescan begins at a block's height, from 0"))
            : GrainDoor.AskAsync(
                () => Deposits.WatchAsync(account, (ulong?)order.RescanFrom, cancellationToken),
                report => DepositMapping.ToStatus(account, report)
            );

    public Task<Outcome<WatchStatus>> ResumeWatchAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Deposits.ResumeAsync(account, cancellationToken), report => DepositMapping.ToStatus(account, report));

    public Task<Outcome<WatchStatus>> GiveUpBlocksAsync(string account, GiveUpOrder order, CancellationToken cancellationToken) =>
        order.Through < 0
            ? Task.FromResult<Outcome<WatchStatus>>(new Refusal(RefusalCode.InputMalformed, "a block's height is at least 0"))
            : GrainDoor.AskAsync(
                () => Deposits.GiveUpAsync(account, (ulong)order.Through, cancellationToken),
                report => DepositMapping.ToStatus(account, report)
            );
}
