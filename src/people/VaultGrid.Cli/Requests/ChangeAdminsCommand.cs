using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Requests;

/// <summary>Writes the request to replace the administrators that nodes pinned at provisioning and, beside it, their next policy.</summary>
internal sealed class ChangeAdminsCommand()
    : LeafCommand(
        "change-admins",
        "Write the request to change the administrators of a cluster's nodes; what isn't given stays",
        "vaultgrid request new change-admins --cluster 1 --admins admins.json --quorum 2 --admin admin-1.pem --admin admin-4.pem --purpose 'admin 2 left' --out admins-2.json"
    )
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<string> _inForce = Inputs.Required("--admins FILE", "The administrators' policy in force");
    private readonly Option<int> _quorum = PolicyInputs.Quorum().With(required: false);
    private readonly Option<string[]> _next = PolicyInputs.Admins().With(required: false);
    private readonly Option<string?> _swap = AdminSwap.Option();
    private readonly Option<string[]> _names = AdminNames.Option();
    private readonly RequestOptions _request = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var inForce = AdminsInForce.Read(run.Get(_inForce));
        var admins = run.IsGiven(_next)
            ? PolicyInputs.ReadAdmins(run.Get(_next))
            : (AdminSwap.Read(run.Get(_swap))?.In(inForce) ?? inForce).Admins;
        var next = PolicyInputs.Checked(
            inForce with
            {
                Number = inForce.Number + 1,
                Predecessor = inForce.Hash(),
                Quorum = run.IsGiven(_quorum) ? run.Get(_quorum) : inForce.Quorum,
                Admins = admins,
                Names = AdminNames.Read(run.Get(_names), admins, inForce),
            }
        );
        var terms = await _request.ReadAsync(run);
        var request = new ChangeAdminsRequest
        {
            Id = terms.Id,
            Cluster = run.Get(_cluster),
            Policy = inForce.Hash(),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            NextPolicy = next.Hash(),
            Replaces = inForce.Hash(),
        };
        return _request.Write(run, request, next.ToUtf8(), inForce.ToUtf8());
    }
}
