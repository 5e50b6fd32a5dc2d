using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client.Grains;

/// <summary>Deposit addresses, deposits and watchers as the SDK shows them.</summary>
internal static class DepositMapping
{
    public static MovementState? StateOf(string? name) =>
        name switch
        {
            DepositStates.Seen => MovementState.Seen,
            DepositStates.Final => MovementState.Final,
            DepositStates.Lost => MovementState.Lost,
            _ => null,
        };

    public static DepositAddress ToStatus(WatchedAddress address) =>
        new()
        {
            Account = address.Account,
            Reference = address.Reference!,
            Address = address.Address,
            Path = address.Path,
            FirstBlock = (long)address.FirstBlock,
        };

    public static DepositStatus ToStatus(Movement deposit) =>
        new()
        {
            Id = deposit.Id,
            Account = deposit.Account,
            Chain = deposit.Chain,
            State = NameOf(deposit),
            Reference = deposit.Reference,
            Address = deposit.Address,
            Asset = deposit.Asset.Symbol,
            Contract = deposit.Asset.Contract,
            Amount = EtherAmount.Scale(deposit.Amount, deposit.Asset.Decimals),
            Units = deposit.Amount.ToString(),
            Decimals = deposit.Asset.Decimals,
            Sender = deposit.Party,

            // A list is compared by reference, so only screened deposits have one: programs compare the others by value.
            Senders = deposit.Screening is not null && deposit.AllSenders() is [_, ..] senders ? senders : null,
            Screening = deposit.Finalised is null ? null : ScreeningMapping.SummaryOf(deposit.Screening),
            Hash = deposit.Transaction,
            Position = deposit.Position,
            Block = (long)deposit.Block.Number,
            BlockHash = deposit.Block.Hash,
            BlockTime = deposit.BlockTime,
            Seen = deposit.Seen,
            Changed = deposit.Changed,
            Finalised = deposit.Finalised,
            WasFinal = deposit is { State: MovementState.Lost, Finalised: not null, IsUncredited: null } ? true : null,
        };

    public static WatchStatus ToStatus(string account, WatchReport report) =>
        new()
        {
            Account = account,
            Chain = report.Chain,
            IsWatched = report.FirstBlock is not null,
            FirstBlock = (long?)report.FirstBlock,
            Block = (long?)report.State?.ReadThrough(),
            FinalBlock = (long?)report.State?.FinalThrough(),
            Head = (long?)report.Head,
            RescanAt = (long?)report.State?.RescanOf(account)?.Next,
            RescanThrough = (long?)report.State?.RescanOf(account)?.EndAt(report.State.Tip),
            Unread = report.State?.Unread is [_, ..] unread ? [.. unread.Select(ToStatus)] : null,
            UntracedFrom = report.State?.Unread.Where(entry => entry.IsOverdue).Min(entry => (long?)entry.From),
            UntracedThrough = report.State?.Unread.Where(entry => entry.IsOverdue).Max(entry => (long?)entry.Through),
            Problem = report.Problem ?? HoldsOf(account, report),
            Alarm = report.State?.Alarm,
            IsOnlyClaimed = report.IsOnlyClaimed ? true : null,
            Warning = report.Warning,
            LeftOut = report.LeftOut is [_, ..] sums ? [.. sums.OrderBy(sum => sum.Kind).Select(ToStatus)] : null,
        };

    private static HeldAmount ToStatus(HeldSum sum) =>
        new()
        {
            State = sum.Kind.ToString().ToLowerInvariant(),
            Asset = sum.Asset.Symbol,
            Amount = EtherAmount.Scale(sum.Amount, sum.Asset.Decimals),
            Deposits = sum.Deposits,
        };

    private static string NameOf(Movement deposit) =>
        (deposit.State, deposit.Screening?.State) switch
        {
            (MovementState.Final, _) when deposit.Screening?.IsFrozen() is true => DepositStates.Frozen,
            (MovementState.Final, ScreeningState.Waiting or ScreeningState.Refused) => DepositStates.Held,
            (MovementState.Final, ScreeningState.Returned) => DepositStates.Returned,
            (MovementState.Final, ScreeningState.Blocked) => DepositStates.Blocked,
            _ => DepositStates.All.Single(name => StateOf(name) == deposit.State),
        };

    private static UnreadStatus ToStatus(UnreadBlocks entry) =>
        new()
        {
            From = (long)entry.From,
            Through = (long)entry.Through,
            Lacks = entry.Cause.ToString().ToLowerInvariant(),
            Transactions = [.. entry.Transactions.Select(transaction => transaction.Hash)],
            Detail = entry.Detail,
            Since = entry.Since,
            IsOverdue = entry.IsOverdue,
        };

    private static string? HoldsOf(string account, WatchReport report) =>
        report.State?.Holds?.FindAll(hold => hold.Account == account) is [_, ..] holds
            ? string.Join("; ", holds.Select(hold => hold.Detail))
            : null;
}
