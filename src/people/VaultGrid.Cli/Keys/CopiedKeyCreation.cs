using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for a key that one node makes, and copies to the others of its cluster.</summary>
internal sealed class CopiedKeyCreation : OptionGroup
{
    public const string Risk = "every node has the whole of a copied key, so breaking into one is enough";

    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<uint> _node = Inputs.Optional<uint>("--node N", "Number of the node that makes the key", 1);

    public async Task<Report> RunAsync(Invocation run, KeyId name, NewKeyOptions options)
    {
        var cluster = run.Get(_cluster);
        if (run.Get(_node) == 0)
            throw CommandEndedException.Usage("--node is a node's number, from 1");
        var policy = options.Policy.First(run, name, KeyKind.Bip32, PolicyInputs.EthereumPaths);
        var terms = await options.Request.ReadAsync(run);
        var request = new CreateKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Policy = await AdminsInForce.HashAsync(run, options.Admins, cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            KeyId = policy.KeyId,
            Kind = KeyKind.Bip32,
            Node = run.Get(_node),
            FirstPolicy = policy.Hash(),
        };
        await FreeName.CheckAsync(run, policy.KeyId, [new NodeId(cluster, request.Node)]);
        var written = options.Request.Write(run, request, policy.ToUtf8());
        if (policy.Algorithms.Any(algorithm => algorithm is SigningAlgorithm.EthereumTransaction or SigningAlgorithm.BitcoinTransaction))
            run.Screen.Progress($"note: {Risk}; for funds, use 'key create --custody shared'");
        return written;
    }
}
