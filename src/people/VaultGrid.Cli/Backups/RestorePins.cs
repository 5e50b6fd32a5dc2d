using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Backups;

/// <summary>Stops a restore of a policy that the user's pins have seen replaced, or of a key that they have seen deleted.</summary>
internal static class RestorePins
{
    /// <summary>Checks a request; any but a restore passes.</summary>
    public static void Check(Invocation run, RequestFile file)
    {
        if (file.Request.Request is RestoreKeyRequest or RestoreSharedKeyRequest)
            Check(run, file.Request.Request.ExistingKey()!.Value, KeyPolicy.Parse(file.Policy!).OrEnd());
    }

    public static void Check(Invocation run, Hash256 key, KeyPolicy restored)
    {
        var forget = $"to go back all the same, run 'vaultgrid pins forget --key-hash {key}'";
        foreach (var pin in (run.Pins?.Current.Clusters ?? []).SelectMany(cluster => cluster.Keys).Where(pin => pin.Key == key))
        {
            if (pin.Deleted)
                throw Stop(RefusalCode.KeyUnknown, $"your pins know that '{pin.Name}' was deleted", $"destroy its backup; {forget}");
            if (pin.Policy is { } known && known.Number >= restored.Number && known.Hash != restored.Hash())
                throw Stop(
                    RefusalCode.PolicySuperseded,
                    $"your pins know policy {known.Number} of '{pin.Name}', which the restore's, number {restored.Number}, doesn't follow",
                    "take the backup that was made under the newest policy, or, for a shared key, the database that knows it, "
                        + $"or put the newest '.policies' file beside the backup; {forget}"
                );
        }
    }

    private static CommandEndedException Stop(RefusalCode code, string what, string hint) => new(ExitCode.Refused, code.Name(), what, hint);
}
