using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Requests;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

/// <summary>Says what revoked administrators do to the policies that a machine knows of.</summary>
internal static class QuorumWarnings
{
    public const string WayOut = "replace them with 'vaultgrid grid replace-admin'";

    /// <summary>A CA machine has no grid. It knows the officer's copy of the administrators' policy, beside the CAs.</summary>
    public static void AfterRevoking(Invocation run, GridAuthorities authorities, string directory)
    {
        var home = new OwnDirectory(Path.Combine(directory, ".."));
        if (SharedFolder.Sound(home.Admins, AdminsInForce.Read) is not { } admins)
            return;
        var approvers = new PolicyApprovers(admins, authorities.RevokedAdmins().Select(certificate => certificate.Key.Hash));
        Warn(run, $"the administrators in {home.Admins}", approvers);
    }

    /// <summary>
    /// Of the keys that the grid lists. Only a person at a terminal is asked: lists that a script held up would expire, and stop payments.
    /// </summary>
    public static async Task BeforePublishingAsync(Invocation run, IReadOnlyList<RoleCertificate> revoked, bool yes)
    {
        var ending = revoked is [] ? [] : await EndingAsync(run, [.. revoked.Select(each => each.Key.Hash)]);
        if (ending is not [] && !yes && !Console.IsInputRedirected)
        {
            var shown = new Report(new JsonObject()).Field("the quorum ends for", string.Join(", ", ending));
            Confirmation.AskBeforePublishing(run, shown, "publish all the same?");
        }
    }

    // Warns of each key, and answers those that still have the quorum which these revocations end.
    private static async Task<List<KeyId>> EndingAsync(Invocation run, List<Hash256> revoked)
    {
        var ending = new List<KeyId>();
        try
        {
            var known = (await run.Grid.ListRevokedAdminsAsync(run.Cancellation).OrEnd()).Items.Select(admin => admin.Key).ToList();
            foreach (var key in await AdministeredKeys.ClaimedAsync(run, policy => new PolicyApprovers(policy, known).HasQuorum))
            {
                var approvers = new PolicyApprovers(KeyPolicy.Parse(key.PolicyDocument.Span).Value, revoked);
                Warn(run, $"key {key.Name}", approvers);
                if (!approvers.HasQuorum)
                    ending.Add(key.Name);
            }
        }
        catch (CommandEndedException untold)
        {
            run.Screen.Progress($"note: run 'vaultgrid doctor' to see who can still approve; this command can't: {untold.Message}");
        }

        return ending;
    }

    private static void Warn(Invocation run, string subject, PolicyApprovers approvers)
    {
        var urgency = approvers.HasQuorum ? "" : " before this list is published: enclaves never forget it";
        if (approvers.Revoked is not [])
            run.Screen.Progress($"warning: {subject}: {approvers.Problem}; {WayOut}{urgency}");
    }
}
