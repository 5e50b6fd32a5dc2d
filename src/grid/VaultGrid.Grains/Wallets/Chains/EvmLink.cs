using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>An EVM chain.</summary>
internal sealed class EvmLink(string name, ChainSettings settings, TimeProvider time) : ChainLink(name, $"eip155:{settings.ChainId}", settings)
{
    private readonly EvmChain _client = new(settings, time);

    public override Outcome<string> Spell(string address) => EthereumAddress.Parse(address).Then<string>(parsed => parsed.ToString());

    public override string FirstPath(KeyKind kind) => kind == KeyKind.Bip32 ? "m/44'/60'/0'/0/0" : "m/44/60/0/0/0";

    public override Outcome<AccountAddress> AddressOf(WalletKey key, DerivationPath path, ExtendedPublicKey extended) => AddressUse.CheckEthereum(key.Kind, key.Policy, path)
        .Then(_ => key.Policy.CheckUse(SigningAlgorithm.EthereumTransaction, path))
        .Then<AccountAddress>(_ => new AccountAddress(EthereumAddress.Of(extended.PublicKey).ToString()));

    public override Outcome<AccountAddress> AddressOf(string ownKey, DerivationPath path) => Spell(ownKey).Then<AccountAddress>(address => new AccountAddress(address));

    public override IChainAccount Open(AccountLedger ledger) => new EvmAccount(_client, Coin, ledger);

    public override void Dispose() => _client.Dispose();
}
