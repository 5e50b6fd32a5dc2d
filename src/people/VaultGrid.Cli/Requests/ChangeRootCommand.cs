using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Requests;

/// <summary>Writes the request that a cluster pin the next Root and, beside it, that Root's certificate.</summary>
internal sealed class ChangeRootCommand : LeafCommand
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<string> _inForce = Inputs.Required("--admins FILE", "The administrators' policy in force");
    private readonly Option<int?> _number = Inputs.Optional<int?>(
        "--number N",
        "Which Root of the bundle, for a cluster that has missed a rotation [default: the newest]"
    );
    private readonly RequestOptions _request = new();

    public ChangeRootCommand()
        : base(
            "change-root",
            "Write the request that a cluster's nodes trust the new Root from 'ca rotate'",
            "vaultgrid request new change-root --cluster 1 --admins admins.json --authorities authorities.pem --purpose 'new Root' --out root-2.json"
        )
    {
        _request.Authorities.Required = true;
        _request.Authorities.Description = "CA bundle with the old and the new Root, from 'ca bundle'";
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_request.Authorities)!;
        var roots = CertificateFile.ReadTrusted(path, run.Now).Roots;
        if (roots.Length == 1)
            throw CommandEndedException.Usage(
                $"{path} has only one Root",
                "run 'vaultgrid ca rotate DIR root', then write the bundle again"
            );
        var number = run.Get(_number) ?? roots.Length;
        if (number < 2 || number > roots.Length)
            throw CommandEndedException.Usage($"--number lies between 2 and {roots.Length}, the number of Roots in {path}");

        var terms = await _request.ReadAsync(run);
        var request = new ChangeRootRequest
        {
            Id = terms.Id,
            Cluster = run.Get(_cluster),
            Policy = AdminsInForce.Read(run.Get(_inForce)).Hash(),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Root = new Hash256(roots[number - 1].Thumbprint.Span),
            Number = (ulong)number,
            Replaces = new Hash256(roots[number - 2].Thumbprint.Span),
        };
        return _request.Write(run, request, roots[number - 1].Der.ToArray());
    }
}
