using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The operator's step that ends a guide, or its work on the nodes.</summary>
internal static class Finish
{
    /// <param name="turn">The run.</param>
    /// <param name="what">What is done.</param>
    /// <param name="newcomers">Those whose keys the end is recorded with.</param>
    /// <param name="work">The work.</param>
    /// <param name="tidy">Runs once the end is recorded.</param>
    /// <param name="mark">The name under which it is recorded.</param>
    public static Step With(Turn turn, string what, INewcomers newcomers, Func<Task> work, Action? tidy = null, string mark = "finished")
    {
        return Step.Of(Participant.Operator, what, IsDone, FinishAsync) with { IsMilestone = true };

        // The operator believes only their own note, whether the folder says more or less.
        bool IsDone() =>
            newcomers.FirstKey is not null
            && (
                turn.Me == Participant.Operator
                    ? turn.Home.Noted(Participant.Operator, Note()) == State()
                    : turn.Folder.IsMarked(mark, State())
            );

        string Note() => $"{mark} {turn.Folder.Ceremony}";

        string State() => $"finished with {newcomers.FirstKey}";

        async Task FinishAsync()
        {
            await work();
            turn.Folder.Mark(mark, State());
            turn.Home.Note(Participant.Operator, Note(), State());
            tidy?.Invoke();
        }
    }

    /// <summary>Waits until the grid shows a key on all nodes, and has a member state it.</summary>
    public static async Task ShowKeyAsync(Turn turn, ClusterId cluster, KeyId key, IEnumerable<NodeId> nodes)
    {
        var members = nodes.Where(node => node.Cluster == cluster).ToList();
        await turn.PatientlyAsync(async () =>
        {
            _ = await turn.Run.CallAsync("cluster", "sync", $"{cluster}");
            var holders = (await turn.Run.Grid.GetKeyAsync(cluster, key, turn.Run.Cancellation).OrEnd()).Holders;
            if (members.Except(holders).ToList() is [var without, ..])
                throw CommandEndedException.Refused(new Refusal(RefusalCode.StateStale, $"node {without} doesn't have '{key}' yet"));
        });
        var shown = await turn.Run.CallAsync("key", "show", $"{key}", "--cluster", $"{cluster}");
        (turn.Said.Json["keys"] ??= new JsonArray()).AsArray().Add(shown.Json);
        turn.Said.Line($"the grid shows key {cluster}/{key} on {string.Join(", ", members)}");
    }
}
