namespace VaultGrid.Exchange;

/// <summary>Withdrawals, single and in batches.</summary>
internal static class WithdrawalRoutes
{
    public static void Map(IEndpointRouteBuilder api)
    {
        api.MapPost("/withdrawals", AddAsync);
        api.MapGet("/withdrawals/{id}", (string id, Withdrawals withdrawals) =>
            withdrawals.Find(id) is { } found ? Results.Ok(found) : Problems.Unknown($"there is no withdrawal '{id}'")
        );
        api.MapPost("/batches/{account}", (string account, Withdrawals withdrawals) =>
        {
            var batch = Withdrawals.NewBatchId();
            return withdrawals.Gather(account, batch) is > 0 and var count
                ? Results.Ok(new { batch, withdrawals = count })
                : Problems.Conflict($"no withdrawal from '{account}' is queued");
        });
    }

    private static async Task<IResult> AddAsync(
        Form form,
        Router router,
        Withdrawals withdrawals,
        IOptions<ExchangeOptions> options,
        CancellationToken aborted
    )
    {
        if (!options.Value.Accounts.ContainsKey(form.Account) || form.Customer == Ledger.House)
            return Problems.Unknown($"there is no customer '{form.Customer}' on an account '{form.Account}'");
        if (!WrittenAmount.Normalize(form.Amount).Is(out var amount, out var refusal) || amount == "0")
            return Problems.Of(refusal ?? new Refusal(RefusalCode.InputMalformed, "the amount must be above 0"));

        var asked = new Withdrawal(form.Id, form.Customer, form.Account, form.Asset, amount, form.To);
        var (isCovered, stored) = (withdrawals.IsCovered(asked), withdrawals.Find(form.Id));
        if (stored is null && isCovered)
        {
            if (!(await router.RouteAsync(asked, form.InBatch, aborted)).Is(out var routed, out refusal))
                return Problems.Of(refusal);
            stored = withdrawals.Add(routed);
        }

        if (stored is null)
            return Problems.Conflict($"'{form.Customer}' has less than {amount} {form.Asset}");
        return asked == new Withdrawal(stored.Id, stored.Customer, stored.Account, stored.Asset, stored.Amount, stored.To)
            ? Results.Ok(stored)
            : Problems.Conflict($"'{form.Id}' is another withdrawal");
    }

    private sealed record Form(string Id, string Customer, string Account, string Asset, string Amount, string To, bool InBatch = false);
}
