using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

public sealed partial record Token
{
    /// <summary>The chain id (EIP-155).</summary>
    /// <exception cref="InvalidOperationException">It is another family's token: use <see cref="ChainName"/>.</exception>
    public ulong Chain => EvmFamily.NumberOf(ChainName) ?? throw new InvalidOperationException($"{ChainName} is no EVM chain.");

    /// <summary>The contract on an EVM chain.</summary>
    /// <exception cref="InvalidOperationException">It is another family's token: use <see cref="Contract"/>.</exception>
    public EthereumAddress Address => EthereumAddress.Parse(Contract).Value;
}
