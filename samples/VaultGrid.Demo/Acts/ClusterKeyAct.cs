namespace VaultGrid.Demo;

/// <summary>Keys that every node of a cluster has whole.</summary>
internal static class ClusterKeyAct
{
    public static async Task PlayAsync(Stage stage)
    {
        var (grid, narrator) = (stage.Grid, stage.Narrator);
        narrator.Act("Each cluster makes its key in one enclave and duplicates it to its other nodes, enclave to enclave");
        await Task.WhenAll(grid.Clusters.Select(cluster => grid.CreateKeyAsync(cluster, TreasuryPolicy(grid), stage.Cancellation)));
        narrator.Done("key 'treasury' in every cluster: signs Ethereum transactions, two of three administrators, nothing else");
        await grid.CreateKeyAsync(Stage.Cluster(2), NotaryPolicy(grid), stage.Cancellation);
        narrator.Done("key 'notary' in cluster 2: its policy also allows raw digests");
        narrator.Say("these are copied keys (B), whole on every node; funds belong under a shared key");
        foreach (var cluster in grid.Clusters)
        {
            var account = await stage.AccountAsync(cluster.Number, Stage.Treasury, Stage.Account);
            narrator.Say($"cluster {cluster}, {account.Path}: {account.Ethereum}");
        }
    }

    private static KeyPolicy TreasuryPolicy(LocalVaultGrid grid) =>
        grid.Ceremony.Policy(Stage.Treasury, Stage.Quorum, [SigningAlgorithm.EthereumTransaction], [GridAct.Pattern("m/44'/60'/*'/0/*")]);

    private static KeyPolicy NotaryPolicy(LocalVaultGrid grid) =>
        grid.Ceremony.Policy(
            Stage.Notary,
            Stage.Quorum,
            [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EcdsaSecp256k1],
            [GridAct.Pattern("m/44'/60'/*'/0/*")]
        );
}
