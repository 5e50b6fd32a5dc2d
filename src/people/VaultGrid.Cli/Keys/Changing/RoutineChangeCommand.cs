using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Asks for one of the <see cref="RoutineChanges"/>.</summary>
internal abstract class RoutineChangeCommand(string name, string description, string example, string purpose)
    : ExistingKeyVerb(name, description, example, only: null)
{
    private readonly Option<string?> _after = Inputs.Optional(
        "--after FILE",
        "With --out: the request of an open change. This change builds on that request, and is executed after it"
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
                throw CommandEndedException.Usage("--after needs --out", "without both, the change is filed behind the key's open changes");
            return await ChangeOutput.FileAsync(run, located.Cluster, key, Change(run, key.Policy), await _request.ReadAsync(run));
        }

        var queue = _inForce.IsGiven(run) ? null : await ChangeQueue.ReadOrEmptyAsync(run, key.Key, key.Policy);
        if (run.Get(_after) is { } earlier)
            key = key with { Policy = ChangeOutput.PolicyAfter(earlier, key) };
        return await ChangeOutput.WriteAsync(run, _request, located.Cluster, key, Change(run, key.Policy)(key.Policy).OrEnd(), queue);
    }
}
