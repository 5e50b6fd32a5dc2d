using VaultGrid.Cli.Keys;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>Writes a request for one signature.</summary>
internal abstract class SignRequestCommand : LeafCommand
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<string> _key = Inputs.Required("--key KEY", "Name of the key");
    private readonly Option<DerivationPath?> _path = Inputs
        .Path("Path of the account that signs, such as m/44'/60'/0'/0/0")
        .With(required: true);
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    protected SignRequestCommand(string name, string description, string example)
        : base(name, description, example) => ListLast([.. _inForce.All, .. _request.All]);

    /// <summary>What is to be signed by a key at a path.</summary>
    protected abstract Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var cluster = run.Get(_cluster);
        if (!KeyId.TryParse(run.Get(_key), out var keyId))
            throw CommandEndedException.Usage($"'{run.Get(_key)}' is not a key's name");
        var path = run.Get(_path)!;
        var input = await ReadAsync(run, cluster, keyId, path);
        var (key, policy, clusters) = await _inForce.ReadAsync(run, cluster, keyId);
        var terms = await _request.ReadAsync(run, policy.Rules?.Rules.Max(rule => rule.Delay) ?? TimeSpan.Zero);
        var request = new SignRequest
        {
            Id = terms.Id,
            Cluster = clusters?.All[0] ?? cluster,
            Clusters = clusters,
            Policy = policy.Hash(),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key,
            Path = path,
            Subject = input.Subject,
            FeeCeiling = input.FeeCeiling,
        };

        // The enclave decides; this only spares administrators a request that can't succeed.
        if (
            input
                .Reading(request)
                .SelectMany(place => policy.CheckUse(request.Algorithm, place).Refusal is { } refusal ? [refusal] : Array.Empty<Refusal>())
                .FirstOrDefault() is
            { } refused
        )
            run.Screen.Progress($"note: {refused.Detail}; enclaves will refuse this request");
        if (
            input.From is { } from
            && !_inForce.IsGiven(run)
            && (await (await AccountKey.FetchAsync(run, cluster, keyId)).ExtendedAsync(path)).Is(out var account, out _)
            && EthereumAddress.Of(account.PublicKey) is var signer
            && signer != from
        )
        {
            var what = request.Algorithm == SigningAlgorithm.EthereumTypedData ? "typed data" : "transaction";
            run.Screen.Progress($"note: the {what} was made for {from}, and {signer} signs it: check --key and --path, and the nonce");
        }

        return _request.Write(run, request, input.Document, policy.ToUtf8());
    }
}
