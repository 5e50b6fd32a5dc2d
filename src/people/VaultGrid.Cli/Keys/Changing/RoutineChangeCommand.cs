using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Asks for one of the <see cref="RoutineChanges"/>.</summary>
internal abstract class RoutineChangeCommand(string name, string description, string example, string purpose)
    : ExistingKeyVerb(name, description, example, only: null)
{
    private readonly Option<string?> _after = Inputs.Optional(
        "--after FILE",
        "With --out: the request of another change. The new request has both changes, and takes its place"
    );
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new(purpose, mayBeFiled: true);

    protected abstract KeyAction Change(Invocation run, KeyPolicy inForce);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        var located = await Key.LocateWithPolicyAsync(run, "payees or prices");
        var key = await _inForce.ReadAsync(run, located.Cluster, located.Name, located.Shared);
        if (!run.IsGiven(_request.Out))
        {
            if (run.IsGiven(_after))
                throw CommandEndedException.Usage(
                    "--after needs --out",
                    "filed changes stand side by side, and 'vaultgrid key changes --combine' joins them"
                );
            return await ChangeOutput.FileAsync(run, located.Cluster, key, Change(run, key.Policy), await _request.ReadAsync(run));
        }

        KeyAction change = basis => Change(run, basis)(basis);
        if (run.Get(_after) is { } earlier)
            change = ChangeOutput.After(run, earlier, key, change);
        return await ChangeOutput.WriteAsync(run, _request, located.Cluster, key, change);
    }
}
