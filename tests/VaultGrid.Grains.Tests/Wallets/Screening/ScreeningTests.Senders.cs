namespace VaultGrid.Grains.Tests.Wallets;

// Who counts as the sender of a deposit.
public sealed partial class ScreeningTests
{
    [Fact]
    public async Task Coin_through_contracts_names_its_signer_and_the_callers_on_the_way_and_nobody_beside_it()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);
        var payer = await DeployAsync('1', CallTo(await account.Swept.AddressOfAsync("mallory"), wei: 7));
        var middle = await DeployAsync('2', CallTo(payer, wei: 0));
        var beside = await DeployAsync('3', CallTo(Sanctioned, wei: 1));
        var entry = await DeployAsync('4', CallTo(beside, wei: 0) + CallTo(middle, wei: 0));
        await PayFromSanctionedAsync(entry);
        await UntilDepositsAsync(account, DepositStates.Held);

        account.Screener.List(Sanctioned);
        account.StartScreener();

        Assert.Equal([payer, Sanctioned, entry, middle], (await RefusedAsync(account)).Deposit!.Senders!);
    }

    // CALL without data, and an invalid jump where it fails, so that the estimate of gas covers it.
    private static string CallTo(string address, byte wei) => $"5f5f5f5f60{wei:x2}73{address[2..]}5af1155f57";

    private async Task<string> DeployAsync(char digit, string code)
    {
        var address = $"0x75{new string(digit, 38)}";
        await Site.Chain.CallAsync("anvil_setCode", address, $"0x{code}");
        await Site.Chain.CallAsync("anvil_setBalance", address, "0xff");
        return address;
    }
}
