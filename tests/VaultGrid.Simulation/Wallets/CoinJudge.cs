using System.Globalization;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Simulation;

/// <summary>Compares the balances of Bitcoin accounts with the blocks, once no payment is under way.</summary>
internal static class CoinJudge
{
    public static async Task DemandBalancesAsync(Desk desk)
    {
        var wallet = desk.Estate.Home.Grid.Wallet;
        foreach (var name in desk.Accounts)
        {
            var account = await wallet.GetAccountAsync(name, default).OrSetback();
            var told = (await wallet.GetBalancesAsync(name, default).OrSetback()).Items[0].Amount;
            var satoshi = AddressesOf(account).Sum(address => (decimal)desk.Chain.Ledger.BalanceOf(address));
            if (decimal.Parse(told, CultureInfo.InvariantCulture) * BitcoinAmount.SatoshiPerBitcoin != satoshi)
                throw new SetbackException($"'{name}' shows {told} BTC, and the blocks have {satoshi} satoshi");
        }
    }

    private static IEnumerable<string> AddressesOf(WalletAccountStatus account) =>
        from branch in Enumerable.Range(0, 2)
        let parent = ExtendedPublicKey.Parse(account.ExtendedPublicKey!).Value.Derive((uint)branch).Value
        from index in Enumerable.Range(0, SimulatedChain.Addresses)
        select BitcoinAccountType.P2wpkh.AddressOf(parent.Derive((uint)index).Value.PublicKey, BitcoinNetwork.Regtest).ToString();
}
