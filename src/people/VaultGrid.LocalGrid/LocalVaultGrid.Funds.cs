using VaultGrid.Model.Rules;

namespace VaultGrid.LocalGrid;

/// <content>The key for funds, as a production grid has it after its first day.</content>
public sealed partial class LocalVaultGrid
{
    /// <summary>Has a cluster's nodes generate an ECDSA key together, which any two of them use.</summary>
    public async Task CreateSharedKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken)
    {
        var members = Nodes.Select(node => node.Id).Where(node => node.Cluster == cluster);
        var holders = Steps.Done(HolderSet.Of(members, faulty: 1), $"sharing '{key}' in cluster {cluster}");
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
        _ = await SharedKeys.GenerateAsync(WithRules(policy), KeyKind.Ecdsa, holders, cancellationToken).ConfigureAwait(false);
        _ = await SynchroniseAsync(cluster, cancellationToken).ConfigureAwait(false);
    }

    private KeyPolicy WithRules(KeyPolicy policy) =>
        _options.HasFirstDayRules
            ? policy with
            {
                Rules = FirstDayRules.Of(Chain!.ChainId, PlayMoney.Contract!.Value, _time.GetUtcNow()),
                Permissions = [KeyGrant.For(Identity.Certificate, KeyOperations.Sign)],
            }
            : policy with
            {
                Rules = PolicyRules.Create([PolicyRule.Understand("permit readable").Value], [], [], []).Value,
                TokenNames = PlayTokens,
            };
}
