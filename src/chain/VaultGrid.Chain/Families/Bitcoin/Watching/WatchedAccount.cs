using System.Text;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>An account as nodes watch it: each in a watch-only wallet of its own.</summary>
internal sealed class WatchedAccount(BitcoinAccount account, ChainSettings settings, Func<RpcNode, NodeWallets> walletsOf)
{
    public AccountScripts Scripts { get; } = AccountScripts.Of(account);

    /// <summary>The name of its wallets. Other settings make another wallet, which searches the chain anew.</summary>
    public string WalletName { get; } = NameOf(account, settings);

    /// <summary>The descriptor of a branch. It names no master key, so an account that learns its fingerprint keeps its wallets.</summary>
    public string Descriptor(uint branch) => DescriptorOf(account, branch);

    /// <summary>Calls a method of the account's wallet on a node, which is made or loaded when it is needed.</summary>
    public Task<JsonElement> CallAsync(RpcNode node, string method, params JsonNode[] parameters) =>
        walletsOf(node).Named(WalletName).CallAsync(this, method, parameters);

    public NodeCoins CoinsAt(RpcNode node) => walletsOf(node).Named(WalletName).Coins;

    public Place? PlaceOf(NBitcoin.Script script) => Scripts.PlaceOf(script, settings.Addresses);

    private static string DescriptorOf(BitcoinAccount account, uint branch) =>
        account.Wallet?.Of(branch) ?? OutputDescriptor.Of(account.Type, account.Network, master: 0, account.Path, account.Key, branch);

    private static string NameOf(BitcoinAccount account, ChainSettings settings)
    {
        var identity = $"{DescriptorOf(account, Place.Receiving)} {settings.Addresses} {settings.ScanFrom?.ToUnixTimeSeconds()}";
        return $"vaultgrid-{Hash256.Sha256(Encoding.ASCII.GetBytes(identity)).ToString()[2..34]}";
    }
}
