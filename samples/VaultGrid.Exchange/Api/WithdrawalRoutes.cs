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
            var batch = $"batch-{Guid.CreateVersion7():N}";
            return withdrawals.Gather(account, batch) is > 0 and var count
                ? Results.Ok(new { batch, withdrawals = count })
                : Problems.Conflict($"no withdrawal from '{account}' is queued");
        });
    }

    private static async Task<IResult> AddAsync(
        Form form,
        IWallet wallet,
        Withdrawals withdrawals,
        IOptions<ExchangeOptions> options,
        CancellationToken aborted
    )
    {
        if (!options.Value.Accounts.ContainsKey(form.Account) || form.Customer == Ledger.House)
            return Problems.Unknown($"there is no customer '{form.Customer}' on an account '{form.Account}'");
        if (!WrittenAmount.Normalize(form.Amount).Is(out var amount, out var refusal) || amount == "0")
            return Problems.Of(refusal ?? new Refusal(RefusalCode.InputMalformed, "the amount must be above 0"));

        var stored = withdrawals.Find(form.Id);
        if (stored is null)
        {
            // The wallet checks id, payee, asset and decimals before anything is debited. One bad payout would hold up its whole batch.
            var order = new PaymentOrder
            {
                Id = form.Id,
                To = form.To,
                Amount = amount,
                Asset = form.Asset,
            };
            if (!(await wallet.PreviewAsync(form.Account, order, aborted)).Is(out _, out refusal))
                return Problems.Of(refusal);
            stored = withdrawals.Add(Asked(form.InBatch ? Withdrawal.Queued : Withdrawal.Due));
        }

        if (stored is null)
            return Problems.Conflict($"'{form.Customer}' has less than {amount} {form.Asset}");
        return stored with { Batch = null, Request = null, Detail = null } == Asked(stored.State)
            ? Results.Ok(stored)
            : Problems.Conflict($"'{form.Id}' is another withdrawal");

        Withdrawal Asked(string state) => new(form.Id, form.Customer, form.Account, form.Asset, amount, form.To, state);
    }

    private sealed record Form(string Id, string Customer, string Account, string Asset, string Amount, string To, bool InBatch = false);
}
