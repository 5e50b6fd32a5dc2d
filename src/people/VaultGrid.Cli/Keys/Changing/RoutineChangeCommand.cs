using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for one of the <see cref="RoutineChanges"/>.</summary>
internal abstract class RoutineChangeCommand(string name, string description, string example, string purpose)
    : ExistingKeyVerb(name, description, example, only: null)
{
    private readonly Option<string?> _after = Inputs.Optional(
        "--after FILE",
        "The request of a change that is still open: this change builds on that request, and is executed after it"
    );
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new(purpose);

    protected abstract KeyPolicy Change(Invocation run, KeyPolicy inForce);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        var located = await Key.LocateWithPolicyAsync(run, "payees or prices");
        var key = await _inForce.ReadAsync(run, located.Cluster, located.Name, located.Shared);
        if (run.Get(_after) is { } earlier)
            key = key with { Policy = OpenChanges.PolicyAfter(earlier, key) };
        var next = Change(run, key.Policy);
        NewRules.Check(run, next, file: null);
        if (!_inForce.IsGiven(run))
            await OpenChanges.WarnOfRivalsAsync(run, key);
        return await _request.WriteChangeAsync(run, located.Cluster, key, next);
    }
}
