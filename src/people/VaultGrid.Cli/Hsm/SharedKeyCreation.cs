using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Hsm;

/// <summary>Writes the request for a key that nodes generate together.</summary>
internal sealed class SharedKeyCreation : OptionGroup
{
    private readonly Option<string?> _scheme = SchemeOption.Option(required: true);
    private readonly HolderOptions _holders = new();
    private readonly SiteAdminsOption _sites = new();

    /// <summary>For <c>key create</c>, where the algorithm can tell the scheme.</summary>
    public void MakeSchemeOptional() =>
        _scheme.With(required: false, $"{_scheme.Description} [default: the one that signs with --algorithm, else ecdsa]");

    public async Task<Report> RunAsync(Invocation run, KeyId name, NewKeyOptions options)
    {
        var algorithms = options.Policy.GivenAlgorithms(run);
        var kind = SchemeOption.Read(run.Get(_scheme))
            ?? Enum.GetValues<KeyKind>()
                .FirstOrDefault(each => each.IsShared() && algorithms.Any(one => IsOnlyOf(each, one)), KeyKind.Ecdsa);
        var holders = _holders.Read(run);
        var policy = options.Policy.First(run, name, kind, kind == KeyKind.Ecdsa ? "m/44/60/*/0/*" : "m");
        var (cluster, clusters) = HolderOptions.Scope(holders.Clusters);
        var terms = await options.Request.ReadAsync(run);
        var request = new GenerateKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = clusters,
            Policy = default,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            KeyId = policy.KeyId,
            Kind = kind,
            Holders = holders,
            FirstPolicy = policy.Hash(),
        };
        var (approved, context) = await _sites.ApplyAsync(run, options.Admins, request);
        await FreeName.CheckAsync(run, policy.KeyId, holders.Nodes);
        var devices = await _holders.DevicesAsync(run, holders, spansClusters: clusters is not null);
        return options.Request.Write(run, HolderOptions.CheckDevices(approved with { Devices = devices }), policy.ToUtf8(), context);
    }

    // Where ECDSA signs a document too, that is meant.
    private static bool IsOnlyOf(KeyKind kind, SigningAlgorithm algorithm) =>
        kind.Signs(algorithm) && (algorithm.IsRaw() || !KeyKind.Ecdsa.Signs(algorithm));
}
