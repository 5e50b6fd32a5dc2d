namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static GridEvent ToStatus(FeedEvent stored) =>
        new()
        {
            Id = stored.Id,
            Type = stored.Type,
            Timestamp = stored.Time,
            Cursor = stored.Cursor,
            Version = stored.Version,
            Account = stored.Account,
            Data = ToData(stored.Body),
        };

    public static Outcome<FeedQuery> ToQuery(EventQuery query)
    {
        if (Paging.CheckLimit(query.Limit) is { } invalid)
            return invalid;
        if (query.Wait < TimeSpan.Zero || query.Wait > EventQuery.WaitMax)
            return new Refusal(RefusalCode.PageInvalid, $"wait is 0 to {EventQuery.WaitMax.TotalSeconds} seconds");
        if ((CheckTypes(query.Types ?? []) ?? CheckAccounts(query.Account?.Split(',') ?? [])) is { } wrong)
            return wrong;
        return new FeedQuery(query.After, query.Limit) { Types = [.. query.Types ?? []], Account = query.Account };
    }

    private static Refusal? CheckAccounts(string[] names) =>
        names.Length > EventQuery.AccountsMax
            ? new Refusal(RefusalCode.InputMalformed, $"a filter has at most {EventQuery.AccountsMax} accounts, not {names.Length}")
            : names.Select(name => WalletNames.Check(name)).FirstOrDefault(fault => fault is not null);

    private static Refusal? CheckTypes(IReadOnlyList<string> types)
    {
        if (types.Count > EventQuery.TypesMax)
            return new Refusal(RefusalCode.InputMalformed, $"a filter has at most {EventQuery.TypesMax} types, not {types.Count}");
        var resources = EventTypes.All.Select(type => type.Split('.')[0]).Distinct();
        return types.All(type => EventTypes.All.Contains(type) || resources.Contains(type))
            ? null
            : new Refusal(
                RefusalCode.InputMalformed,
                $"unknown type of event: expected one of {string.Join(", ", resources.Concat(EventTypes.All))}"
            );
    }

    private static EventData ToData(EventBody body) =>
        new()
        {
            Payment = body.Payment is { } payment ? ToStatus(payment) : null,
            Request = body.Request is { } request ? ToStatus(request with { Signature = null, Message = null, Signatures = [] }) : null,
            Alarm = body.Alarm is { } alarm ? ToStatus(alarm) : null,
            Deposit = body.Deposit is { } deposit ? DepositMapping.ToStatus(deposit) : null,
            Reconciliation = body.Reconciliation is { } reconciliation ? ToStatus(reconciliation) : null,
            Expiry = body.Expiry is { } expiry ? ToStatus(expiry) : null,
            Key = body.Key is { } key ? ToStatus(key) : null,
        };

    private static partial AlarmStatus ToStatus(AlarmNotice alarm);
}
