using System.Net;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>What the Ethereum front end serves, and on which chain. It needs a node, a chain id, or both.</summary>
/// <param name="Address">Where it listens.</param>
/// <param name="Accounts">The accounts, in the order of <c>eth_accounts</c>.</param>
public sealed record EthereumOptions(IPEndPoint Address, IReadOnlyList<OfferedAccount> Accounts) : ChainOptions;

/// <summary>The agent's EVM chain.</summary>
public record ChainOptions
{
    /// <summary>0.1 of the chain's coin, in wei.</summary>
    public const ulong DefaultMaxFee = EtherAmount.WeiPerEther / 10;

    /// <summary>The chain's node. Without one, only messages and complete transactions are signed.</summary>
    public NodeSettings? Node { get; init; }

    /// <summary>The only chain that transactions are signed for; null for the one that the node names at first contact.</summary>
    public ulong? ChainId { get; init; }

    /// <summary>The most that a transaction may pay for gas, in wei, whoever priced it.</summary>
    public UInt256 MaxFee { get; init; } = DefaultMaxFee;

    /// <summary>How long the node may take for one answer.</summary>
    internal TimeSpan NodeTimeout { get; init; } = new ChainSettings().Timeout;
}

/// <summary>An account by its key.</summary>
/// <param name="Key">The key's name or reference.</param>
/// <param name="Place">Its path or master key; null for the one that it had when the agent first saw the key.</param>
public sealed record OfferedAccount(string Key, KeyPlace? Place = null);
