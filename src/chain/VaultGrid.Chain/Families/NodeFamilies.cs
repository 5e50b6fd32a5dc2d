using VaultGrid.Chain.Bitcoin;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Chain;

/// <summary>The chain families whose nodes this project can ask. A family that is only signed for needs no row.</summary>
internal static class NodeFamilies
{
    public static IReadOnlyList<NodeFamily> All { get; } = [new EvmNodes(), new BitcoinNodes()];
}
