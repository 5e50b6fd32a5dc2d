using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the routine change of policy that lifts one freeze.</summary>
internal sealed class KeyUnfreezeCommand()
    : ExistingKeyVerb(
        "unfreeze",
        "Write the request to lift a freeze; open requests and a shared key's backups stay good",
        "vaultgrid key unfreeze funds --out lift.json",
        only: null
    )
{
    private readonly Option<string?> _client = Inputs.Optional(
        "--client NAME",
        "Lift this client's freeze (else the whole key's, or the only freeze)"
    );
    private readonly RequestOptions _request = new("lift a freeze");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var located = await Key.LocateWithPolicyAsync(run, "freeze");
        var key = KeyTerms.Of(await KeyFreezing.FindAsync(run, located));
        var freezes = (await run.Grid.GetFreezesAsync(located.Cluster, key.Key, run.Cancellation).OrEnd()).Items;
        var lifted = Choose(freezes, run.Get(_client), key.Policy.KeyId);

        var changed = key.Policy with { Lifts = key.Policy.Lifts.Lifting(lifted.Client, lifted.Round) };

        // A silo could invent a freeze, and keep its lift for a true one. But a removed administrator's freeze must be lifted too.
        if (FreezeCheck.Under(key.Policy, lifted.ToFreeze(key.Key)).Refusal is { } doubt)
            run.Screen.Progress($"warning: this freeze is only the grid's word: {doubt.Detail}");
        await OpenChanges.WarnOfRivalsAsync(run, key);
        var report = await _request.WriteChangeAsync(run, located.Cluster, key, changed.Following(key.Policy, keepsRequests: true).OrEnd());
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
