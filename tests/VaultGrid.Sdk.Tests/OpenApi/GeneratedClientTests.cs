namespace VaultGrid.Sdk.Tests;

/// <summary>Clients that other people's generators make of the document that a real relay serves.</summary>
public sealed class GeneratedClientTests(WalletGrid grid)
{
    [Fact]
    public async Task Each_orders_a_payment_finds_its_request_and_reads_a_refusal()
    {
        var account = (await grid.OpenAsync()).Name;
        var settings = grid.Variables().Select(variable => $"{variable.Key}={variable.Value}");

        var said = await InstalledPackage.RunAsync(Repository.PathOf("tests", "generated"), [.. settings, "./run", account, NewAddress()]);

        var kiota = await grid.Local.Client.Wallet.GetPaymentAsync(account, "kiota", Cancel).Must();
        var typescript = await grid.Local.Client.Wallet.GetPaymentAsync(account, "typescript", Cancel).Must();
        Assert.Equal(
            [$"kiota Unsigned {kiota.RequestId} WalletConflict", $"typescript unsigned {typescript.RequestId} wallet.conflict"],
            said.TrimEnd().Split('\n')
        );
    }
}
