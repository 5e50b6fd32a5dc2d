using System.Globalization;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Backups;

internal sealed class BackupUpdateCommand()
    : LeafCommand(
        "update",
        "Put shared keys' newest policies beside their backups; nothing is opened",
        "vaultgrid key backup update recovery"
    )
{
    private readonly Argument<string> _directory = Inputs.Argument("DIR", "The directory with the backups' files");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (RecoveryUpkeep.In(run.Get(_directory)).ToList() is not [_, ..] backups)
            throw CommandEndedException.Usage(
                $"{run.Get(_directory)} has no backup of a shared key",
                "a copied or dealt key needs a new backup for a new policy: 'vaultgrid key backup'"
            );
        var keys = new JsonArray();
        var report = new Report(new JsonObject { ["keys"] = keys });
        foreach (var backup in backups)
        {
            var written = await RecoveryUpkeep.UpdateAsync(run, backup) ? LaterPolicies.PathOf(backup) : null;
            var policy = backup.ReadNewestPolicy();
            keys.Add(
                (JsonNode)
                    new JsonObject
                    {
                        ["key"] = backup.Version.Key.ToString(),
                        ["keyId"] = policy.KeyId.ToString(),
                        ["policy"] = policy.Number.ToString(CultureInfo.InvariantCulture),
                        ["written"] = written,
                    }
            );
            report.Line($"'{policy.KeyId}' would come back under policy {policy.Number}{(written is null ? "" : $": wrote {written}")}");
            if (!policy.HasQuorumOf(backup.Policy!))
                run.Screen.Progress($"warning: the administrators or the quorum of '{policy.KeyId}' have changed: make a new backup");
            else if (backup.Policy!.Number <= policy.LastOfRemovedPasskeys(LaterPolicies.Read(backup).Evidence.ReadPolicies()))
                run.Screen.Progress($"warning: removed passkeys made a quorum of '{policy.KeyId}': make a new backup");
        }

        return report;
    }
}
