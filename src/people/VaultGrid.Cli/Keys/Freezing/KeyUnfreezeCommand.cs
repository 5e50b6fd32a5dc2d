using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Asks for the routine change of policy that lifts one freeze.</summary>
internal sealed class KeyUnfreezeCommand()
    : ExistingKeyVerb(
        "unfreeze",
        "Ask the quorum to lift a freeze; open requests and a shared key's backups stay good",
        "vaultgrid key unfreeze funds",
        only: null
    )
{
    private readonly Option<string?> _client = Inputs.Optional(
        "--client NAME",
        "Lift this client's freeze (else the whole key's, or the only freeze)"
    );
    private readonly RequestOptions _request = new("lift a freeze", mayBeFiled: true);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var located = await Key.LocateWithPolicyAsync(run, "freeze");
        var key = KeyTerms.Of(await KeyFreezing.FindAsync(run, located));
        var freezes = (await run.Grid.GetFreezesAsync(located.Cluster, key.Key, run.Cancellation).OrEnd()).Items;
        var lifted = Choose(freezes, run.Get(_client), key.Policy.KeyId);

        var lift = KeyActions.Lift(key.Key, lifted);
        var report = run.IsGiven(_request.Out)
            ? await ChangeOutput.WriteAsync(run, _request, located.Cluster, key, lift)
            : await ChangeOutput.FileAsync(run, located.Cluster, key, lift, await _request.ReadAsync(run));
        foreach (var freeze in freezes)
            report.Field(freeze == lifted ? "is frozen" : "stays frozen", KnownFreezes.Describe(freeze));
        return report;
    }

    private static FreezeStatus Choose(IReadOnlyList<FreezeStatus> freezes, string? client, KeyId name)
    {
        if (freezes is [])
            throw CommandEndedException.Refused(new Refusal(RefusalCode.ResourceUnknown, $"'{name}' is not frozen"));
        if (client is null && freezes is [var only])
            return only;
        var choices = freezes.Select(freeze => freeze.Client is { } frozen ? $"--client {frozen}" : "no --client");
        return freezes.FirstOrDefault(freeze => freeze.Client == client)
            ?? throw CommandEndedException.Usage($"'{name}' has no such freeze", $"give {string.Join(", or ", choices)}");
    }
}
