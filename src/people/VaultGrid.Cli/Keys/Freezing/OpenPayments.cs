using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>A key's payments that can still leave, signed or not, and stopping one. All of it is the grid's word.</summary>
internal static class OpenPayments
{
    public const string Limits =
        "whoever has a signed transaction can still send it, until a block has its cancellation; clients' new own calls go on within their permits";

    public static async Task<List<PaymentStatus>> OfKeyAsync(Invocation run, Hash256 key)
    {
        var wallet = run.Grid.Wallet;
        var accounts = await Listing.AllAsync(page => wallet.ListAccountsAsync(page, run.Cancellation), new PageQuery()).OrEnd();
        var open = new List<PaymentStatus>();
        foreach (var name in accounts.Where(account => account.Key == key).Select(account => account.Name))
        {
            var query = new PaymentQuery { State = PaymentQuery.Open };
            open.AddRange(await Listing.AllAsync(page => wallet.ListPaymentsAsync(name, page, run.Cancellation), query).OrEnd());
        }

        return open.FindAll(payment => payment.FillsGap is not true);
    }

    public static Task<PaymentStatus> StopAsync(Invocation run, string account, string id) =>
        run.Grid.Wallet.CancelAsync(account, id, new ReplacementOrder { Stop = true }, run.Cancellation).OrEnd();
}
