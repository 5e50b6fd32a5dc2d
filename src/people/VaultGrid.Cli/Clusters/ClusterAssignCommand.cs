using System.Text.Json.Nodes;
using VaultGrid.Cli.Rights;
using VaultGrid.Client;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Clusters;

/// <summary>
/// Assigns a cluster to a customer, with a limit of keys; or takes it back. That is a change of the rights, unless the grid is open.
/// </summary>
internal sealed class ClusterAssignCommand : LeafCommand
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly Option<string?> _customer = Inputs.Optional(
        "--customer NAME",
        "The customer's name: a-z, 0-9 and '-', starting with a letter"
    );
    private readonly Option<int?> _keys = Inputs.Optional<int?>(
        "--max-keys N",
        "How many keys the cluster may have [default: as many as enclaves hold]"
    );
    private readonly Option<bool> _nobody = Inputs.Flag("--nobody", "Take the cluster back");
    private readonly RightsChange _change = new();

    public ClusterAssignCommand()
        : base(
            "assign",
            "Write the request to assign a cluster to a customer, with a limit of keys; a grid that is open does so at once",
            "vaultgrid cluster assign 1 --customer acme --max-keys 100 --purpose 'a new customer' --out assign.json"
        ) => _change.Request.Out.Required = _change.Request.Purpose.Required = false;

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_customer) is null != run.Get(_nobody))
            throw CommandEndedException.Usage("give --customer NAME or --nobody");
        if (run.Get(_customer) is { } name && !CustomerId.TryParse(name, out _))
            throw CommandEndedException.Usage("--customer is 1 to 64 of a-z, 0-9 and '-', starting with a letter");
        if (run.Get(_keys) is < 0 || (run.Get(_nobody) && run.Get(_keys) is not null))
            throw CommandEndedException.Usage("--max-keys is a number from 0, and goes with --customer");
        if (run.IsGiven(_change.Request.Out) != run.IsGiven(_change.Request.Purpose))
            throw CommandEndedException.Usage("a request takes both --purpose and --out");
        return run.IsGiven(_change.Request.Out) ? await WriteRequestAsync(run) : await AssignAsync(run);
    }

    private async Task<Report> WriteRequestAsync(Invocation run)
    {
        var (cluster, inForce) = (run.Get(_cluster), await run.Grid.GetRightsAsync(run.Cancellation).OrEnd());
        if (inForce.State == "open")
            throw CommandEndedException.Usage(
                "the grid is open, and this request would close it",
                "leave --purpose and --out out, or write its first rights with 'vaultgrid rights change'"
            );
        var lines = await RightsFile.DraftAsync(run, inForce);
        lines.RemoveAll(line => line is RightsLine.Assignment assigned && assigned.Cluster == cluster);
        if (CustomerId.TryParse(run.Get(_customer), out var customer))
            lines.Add(new RightsLine.Assignment(cluster, customer, run.Get(_keys)));
        return await _change.WriteAsync(run, inForce, lines);
    }

    private async Task<Report> AssignAsync(Invocation run)
    {
        var outcome = await run.Grid.AssignClusterAsync(
            run.Get(_cluster),
            new ClusterAssignment(run.Get(_customer), run.Get(_keys)),
            run.Cancellation
        );
        if (outcome.Refusal is { Code: RefusalCode.CallerRefused } refusal)
            throw new CommandEndedException(
                ExitCode.Refused,
                refusal.Code.Name(),
                refusal.Detail,
                "with --purpose and --out this command writes the request for administrators to approve"
            );
        var done = outcome.OrEnd();
        return new Report(
            new JsonObject
            {
                ["cluster"] = run.Get(_cluster).ToString(),
                ["customer"] = done.Customer,
                ["maxKeys"] = done.MaxKeys,
            }
        ).Field("cluster", run.Get(_cluster)).Field("customer", done.Customer ?? "nobody").Field("keys at most", done.MaxKeys?.ToString(System.Globalization.CultureInfo.InvariantCulture) ?? "as many as enclaves hold");
    }
}
