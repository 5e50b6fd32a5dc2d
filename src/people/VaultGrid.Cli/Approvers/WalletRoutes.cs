using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>What the console's pages of the wallet read, for the accounts of a person's keys alone. All of it is the grid's word.</summary>
internal static class WalletRoutes
{
    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/v1/wallet/chains", call => call.Run.Grid.Wallet.ListChainsAsync(call.Run.Cancellation).OrEnd());
        routes.Get("/v1/wallet/accounts", ListAsync);
        routes.Get("/v1/wallet/accounts/{account}", call => OwnAccountAsync(call, call.Route("account")));
        routes.Get("/v1/wallet/requests/{id}", FindAsync);
        routes.Get("/v1/clusters/{cluster}/screenings/{key}", ScreeningsAsync);
        routes.Get("/console/api" + StatementRoute.Path, StatementAsync);
        routes.Post("/console/api/accounts/{account}/payments/{id}/stop", StopAsync);
        OfAccount("balances", (_, wallet, account, cancel) => wallet.GetBalancesAsync(account, cancel));
        OfAccount("ledger", (_, wallet, account, cancel) => wallet.GetLedgerAsync(account, cancel));
        OfAccount("watch", (_, wallet, account, cancel) => wallet.GetWatchAsync(account, cancel));
        OfAccount("deposits", (call, wallet, account, cancel) => wallet.ListDepositsAsync(account, call.Paged(new DepositQuery()), cancel));
        OfAccount("payments/{id}", (call, wallet, account, cancel) => wallet.GetPaymentAsync(account, call.Route("id"), cancel));
        OfAccount("payments", (call, wallet, account, cancel) =>
            wallet.ListPaymentsAsync(account, call.Paged(new PaymentQuery { State = call.Query("state") }), cancel)
        );

        void OfAccount<T>(string part, Func<ApproverCall, IWallet, string, CancellationToken, Task<Outcome<T>>> ask)
            where T : notnull => routes.Get($"/v1/wallet/accounts/{{account}}/{part}", async call =>
            {
                _ = await OwnAccountAsync(call, call.Route("account"));
                return await ask(call, call.Run.Grid.Wallet, call.Route("account"), call.Run.Cancellation).OrEnd();
            });
    }

    private static CommandEndedException Unknown() =>
        CommandEndedException.Refused(new Refusal(RefusalCode.ResourceUnknown, "none of your keys has such an account"));

    private static async Task<WalletAccountStatus> OwnAccountAsync(ApproverCall call, string name)
    {
        var found = await call.Run.Grid.Wallet.GetAccountAsync(name, call.Run.Cancellation);
        if (found.Refusal?.Code is RefusalCode.ResourceUnknown or RefusalCode.CallerRefused)
            throw Unknown();
        return (await AdministeredKeys.HashesAsync(call)).Contains(found.OrEnd().Key) ? found.Value : throw Unknown();
    }

    private static async Task<Page<WalletAccountStatus>> ListAsync(ApproverCall call)
    {
        var keys = await AdministeredKeys.HashesAsync(call);
        var page = await call.Run.Grid.Wallet.ListAccountsAsync(call.Paged(new PageQuery()), call.Run.Cancellation).OrEnd();
        return page with { Items = [.. page.Items.Where(account => keys.Contains(account.Key))] };
    }

    private static async Task<PaymentStatus> StopAsync(ApproverCall call)
    {
        var (account, id) = (call.Route("account"), call.Route("id"));
        _ = await OwnAccountAsync(call, account);
        var stopped = await OpenPayments.StopAsync(call.Run, account, id);
        call.Run.Screen.Progress($"{call.Person.Identity} stopped payment {id} of {account}");
        return stopped;
    }

    private static async Task<PaymentStatus> FindAsync(ApproverCall call)
    {
        var payment = await call.Run.Grid.Wallet.FindPaymentAsync(RequestRoutes.IdOfRoute(call), call.Run.Cancellation).OrEnd();
        _ = await OwnAccountAsync(call, payment.Account);
        return payment;
    }

    private static async Task<Page<ScreeningStatus>> ScreeningsAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var query = call.Paged(new ScreeningQuery { State = call.Query("state") });
        return await call.Run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, query, call.Run.Cancellation).OrEnd();
    }

    private static async Task<string> StatementAsync(ApproverCall call)
    {
        _ = await OwnAccountAsync(call, call.Route("account"));
        return await StatementRoute.AskAsync(call.Run.Grid.Wallet, call.Http).OrEnd();
    }
}
