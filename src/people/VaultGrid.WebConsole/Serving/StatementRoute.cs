namespace VaultGrid.WebConsole;

/// <summary>Where the pages get an account's statement, from a relay or from the approver.</summary>
internal static class StatementRoute
{
    /// <summary>Below <c>/console/api</c>.</summary>
    public const string Path = "/statements/{account}";

    public static Task<Outcome<string>> AskAsync(IWallet wallet, HttpContext http)
    {
        var (account, query) = ((string)http.GetRouteValue("account")!, http.Request.Query);
        return StatementDownload.AskAsync(wallet, account, query["from"], query["through"], http.RequestAborted);
    }
}
