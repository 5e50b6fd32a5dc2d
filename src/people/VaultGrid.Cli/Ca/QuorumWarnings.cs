using VaultGrid.Ceremony.Authorities;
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
        Warn(
            run,
            $"the administrators in {home.Admins}",
            approvers,
            ", and do that before you publish this list: enclaves never forget it"
        );
    }

    /// <summary>Of the keys that the grid lists. Advice must not hold up the lists, so a grid that doesn't tell gets none.</summary>
    public static async Task AfterPublishingAsync(Invocation run, IReadOnlyList<RoleCertificate> revoked)
    {
        try
        {
            foreach (var key in revoked is [] ? [] : await AdministeredKeys.ClaimedAsync(run, _ => true))
                Warn(
                    run,
                    $"key {key.Name}",
                    new(KeyPolicy.Parse(key.PolicyDocument.Span).Value, revoked.Select(each => each.Key.Hash)),
                    ""
                );
        }
        catch (CommandEndedException untold)
        {
            run.Screen.Progress($"note: run 'vaultgrid doctor' to see who can still approve; this command can't: {untold.Message}");
        }
    }

    private static void Warn(Invocation run, string subject, PolicyApprovers approvers, string ifGone)
    {
        if (approvers.Revoked is not [])
            run.Screen.Progress($"warning: {subject}: {approvers.Problem}; {WayOut}{(approvers.HasQuorum ? "" : ifGone)}");
    }
}
