using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// A participant's own copy of the administrators' policy in force. An empty enclave obeys whatever policy it is given,
/// so nothing is certified or opened for one on the word of the folder, or of any one participant.
/// </summary>
internal static class OwnAdmins
{
    /// <summary>Ends the command unless the folder's policy is the participant's own.</summary>
    public static void Check(Turn turn, KeyPolicy inFolder, ClusterId cluster)
    {
        var ofCluster = turn.Home[$"admins-of-cluster-{cluster}.json"];
        var path = File.Exists(ofCluster) ? ofCluster : turn.Home.Admins;
        var hint =
            $"get the policy in force from an administrator, never from this folder, and save it as {turn.Home.Admins}; "
            + $"or as {Path.GetFileName(ofCluster)}, if it is that cluster's alone";
        if (!File.Exists(path))
            throw CommandEndedException.Usage("you have no copy of the administrators' policy", hint);
        var own = AdminsInForce.Read(path);
        if (own.Hash() != inFolder.Hash())
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.PolicySuperseded.Name(),
                $"the folder's newest administrators' policy, number {inFolder.Number}, is not yours, number {own.Number}",
                own.Number > inFolder.Number ? $"put every policy since the first into the folder; or {hint}" : hint
            );
    }
}
