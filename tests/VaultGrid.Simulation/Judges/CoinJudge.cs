using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Simulation;

/// <summary>Compares the balances of Bitcoin accounts with the blocks, once no payment is under way.</summary>
internal static class CoinJudge
{
    public static async Task DemandBalancesAsync(Desk desk)
    {
        var wallet = desk.Estate.Home.Grid.Wallet;
        foreach (var (name, coin) in desk.Accounts.Where(one => one.Chain.IsBitcoin).Select(one => (one.Name, one.Chain.Coin)))
        {
            var account = await wallet.GetAccountAsync(name, default).OrSetback();
            var told = (await wallet.GetBalancesAsync(name, default).OrSetback()).Items[0].Amount;
            var mined = AddressesOf(account).Sum(coin.BalanceOf);
            Setbacks.Unless(Asset.Parse(told) == mined, $"'{name}' shows {told} BTC, and the blocks have {mined}");
        }
    }

    private static IEnumerable<string> AddressesOf(WalletAccountStatus account) =>
        from branch in Enumerable.Range(0, 2)
        let parent = ExtendedPublicKey.Parse(account.ExtendedPublicKey!).Value.Derive((uint)branch).Value
        from index in Enumerable.Range(0, SimulatedChain.Addresses)
        select BitcoinAccountType.P2wpkh.AddressOf(parent.Derive((uint)index).Value.PublicKey, BitcoinNetwork.Regtest).ToString();
}
