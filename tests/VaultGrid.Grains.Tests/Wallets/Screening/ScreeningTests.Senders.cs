using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

// Who counts as the sender of a deposit.
public sealed partial class ScreeningTests
{
    [Fact]
    public async Task Coin_through_contracts_names_its_signer_and_the_callers_on_the_way_and_nobody_beside_it()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);
        var payer = await DeployAsync(1, CallTo(await account.Swept.AddressOfAsync("mallory"), wei: 7));
        var middle = await DeployAsync(2, CallTo(payer, wei: 0));
        var beside = await DeployAsync(3, CallTo(Sanctioned, wei: 1));
        var entry = await DeployAsync(4, CallTo(beside, wei: 0) + CallTo(middle, wei: 0));
        await PayFromSanctionedAsync(entry);
        await UntilDepositsAsync(account, DepositStates.Held);

        account.Screener.List(Sanctioned);
        account.StartScreener();

        Assert.Equal([payer, Sanctioned, entry, middle], (await RefusedAsync(account)).Deposit!.Senders!);
    }

    [Fact]
    public async Task Crowd_of_payers_hides_no_caller_and_stays_an_unknown_sender()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);

        // The router jumps over its payment where it is paid itself.
        var router = await DeployAsync(5, $"34602457{CallTo(await account.Swept.AddressOfAsync("mallory"), wei: 7)}5b");
        var middle = await DeployAsync(6, CallTo(router, wei: 0));
        var crowd = await Task.WhenAll(Enumerable.Range(100, 100).Select(number => DeployAsync(number, CallTo(router, wei: 1))));
        await PayFromSanctionedAsync(await DeployAsync(7, string.Concat(crowd.Append(middle).Select(callee => CallTo(callee, wei: 0)))));
        await UntilDepositsAsync(account, DepositStates.Held);

        var held = Assert.Single(await account.ScreeningsAsync(ScreeningStates.Waiting));
        Assert.Superset(
            new HashSet<string> { router, Sanctioned, middle, DepositSenders.Untold },
            ScreeningSheet.Parse(held.Sheet.Span).Value.Senders.ToHashSet()
        );
    }

    [Fact]
    public async Task A_hundred_contracts_on_the_way_do_not_hide_the_signer()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);
        var entry = await DeployAsync(300, CallTo(await account.Swept.AddressOfAsync("mallory"), wei: 7));
        foreach (var number in Enumerable.Range(301, 100))
            entry = await DeployAsync(number, CallTo(entry, wei: 0));
        await PayFromSanctionedAsync(entry);
        await UntilDepositsAsync(account, DepositStates.Held);

        var held = Assert.Single(await account.ScreeningsAsync(ScreeningStates.Waiting));
        Assert.Contains(Sanctioned, ScreeningSheet.Parse(held.Sheet.Span).Value.Senders);
    }

    // CALL without data, and an invalid jump where it fails, so that the estimate of gas covers it.
    private static string CallTo(string address, byte wei) => $"5f5f5f5f60{wei:x2}73{address[2..]}5af1155f57";

    private async Task<string> DeployAsync(int number, string code)
    {
        var address = $"0x75{number:x38}";
        await Site.Chain.CallAsync("anvil_setCode", address, $"0x{code}");
        await Site.Chain.CallAsync("anvil_setBalance", address, "0xff");
        return address;
    }
}
