using VaultGrid.Model.Rules;

namespace VaultGrid.LocalGrid;

/// <content>The key for funds, as a production grid has it after its first day.</content>
public sealed partial class LocalVaultGrid
{
    /// <summary>
    /// Has a cluster's nodes generate an ECDSA key together, which any two of them use. Its rule lets the quorum approve whatever the
    /// enclaves can read.
    /// </summary>
    public async Task CreateSharedKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken)
    {
        var members = Nodes.Select(node => node.Id).Where(node => node.Cluster == cluster);
        var holders = Steps.Done(HolderSet.Of(members, faulty: 1), $"sharing '{key}' in cluster {cluster}");
        var rules = PolicyRules.Create([PolicyRule.Understand("permit readable").Value], [], [], []).Value;
        var policy = Ceremony.Policy(
            key,
            _options.Quorum,
            [
                SigningAlgorithm.EthereumTransaction,
                SigningAlgorithm.EthereumTypedData,
                SigningAlgorithm.EthereumMessage,
                SigningAlgorithm.BitcoinTransaction,
                SigningAlgorithm.BitcoinMessage,
            ],
            Patterns("m/44/60/*/0/*", "m/84/0/*/*/*")
        );
        var named = policy with { Rules = rules, TokenNames = PlayTokens };
        _ = await SharedKeys.GenerateAsync(named, KeyKind.Ecdsa, holders, cancellationToken).ConfigureAwait(false);
        _ = await SynchroniseAsync(cluster, cancellationToken).ConfigureAwait(false);
    }
}
