using System.Text;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// Survivors that can't start for want of witnesses. Nobody is left to say that their stores are the newest, so administrators accept them
/// as they are.
/// </summary>
internal sealed class HeldSurvivors(Turn turn, IReadOnlyList<HeldStore> held, KeyPolicy? admins)
{
    private const string What = "the suspended nodes";

    public IEnumerable<Motion> Motions => held.Select(MotionOf);

    private string Fingerprint => Comparison.FingerprintOf(held.Select(each => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(each.Line)));

    /// <summary>Tells the operator what they found themselves, whatever the folder says by now.</summary>
    public static void Remind(Turn turn)
    {
        if (turn.Home.Noted(Participant.Operator, NoteOf(turn)) is { Length: > 0 } fingerprint)
            turn.Result("held", $"fingerprint of {What}", fingerprint);
    }

    /// <summary>The operator's part, with what the grid has just shown.</summary>
    public void Note()
    {
        if (held.Count > 0 || turn.Home.Noted(Participant.Operator, NoteOf(turn)) is not null)
            turn.Home.Note(Participant.Operator, NoteOf(turn), held.Count > 0 ? Fingerprint : "");
    }

    /// <summary>An administrator's check: whoever changes the folder must not get a store accepted that was rolled back.</summary>
    public void VerifyAsAdmin()
    {
        if (held.Count > 0)
            turn.Heard.Fingerprint(What, Fingerprint, Participant.Operator);
    }

    /// <summary>
    /// Restores the nodes around the change of members. It has to begin before, since the change alters the store that was approved. It may
    /// only end after, since the new nodes may be the only witnesses.
    /// </summary>
    public async Task RestoreAroundAsync(Agenda agenda, ClusterSurvey survey, Func<Task> changeMembers)
    {
        var waiting = new List<HeldStore>();
        foreach (var store in survey.Held)
        {
            try
            {
                await RestoreAsync(agenda, store);
            }
            catch (CommandEndedException refused) when (refused.Code == RefusalCode.WitnessPending.Name())
            {
                waiting.Add(store);
            }
        }

        await changeMembers();
        foreach (var store in waiting)
            await turn.PatientlyAsync(() => RestoreAsync(agenda, store));
    }

    private static string NoteOf(Turn turn) => $"held in {turn.Folder.Ceremony}";

    private async Task RestoreAsync(Agenda agenda, HeldStore store)
    {
        var motion = MotionOf(store);
        await agenda.UseAsync(motion, (_, approved) => turn.Run.CallAsync(["request", "execute", .. approved]));
        turn.Did($"done: {motion.Purpose}");
    }

    private Motion MotionOf(HeldStore store) =>
        new(
            $"restore-node-{store.Node.Cluster}-{store.Node.Index}",
            $"the start of node {store.Node} without its lost witnesses",
            () => ["node", "restore", $"{store.Node}", "--state", $"{store.Store}"],
            file =>
                file.Request.Request is RestoreNodeRequest restore
                && restore.Policy == admins!.Hash()
                && new HeldStore(new NodeId(restore.Cluster, restore.Node), restore.Replaces) == store
        );
}
