using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

public sealed partial class TokenBook
{
    /// <summary>The token of a contract on an EVM chain, or null where it isn't known.</summary>
    /// <param name="chain">The chain id; null finds nothing.</param>
    /// <param name="address">The contract.</param>
    public Token? Find(ulong? chain, EthereumAddress address) => Find(EffectList.NameOf(chain), address.ToString());

    /// <summary>What owners say of a contract, in the order in which it was added.</summary>
    internal IEnumerable<ContractDescriptor> Describing(ulong? chain, EthereumAddress contract) =>
        chain is { } number ? _descriptors.Where(descriptor => descriptor.Deployments.Contains((number, contract))) : [];
}
