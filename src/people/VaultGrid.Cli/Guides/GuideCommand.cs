using System.Globalization;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Guides;

/// <summary>
/// A ceremony of several people, who all run the same command on a folder that they pass around. Each run does what that participant can
/// do now, and says who is next.
/// </summary>
internal abstract class GuideCommand : LeafCommand
{
    private readonly GuideOptions _options = new();

    protected GuideCommand(string name, string description, string example, bool restoresKeys = true)
        : base(name, description, example)
    {
        ListLast(_options.Folder);
        if (restoresKeys)
            Omit(_options.Stay);
        else
            Omit(_options.Witness, _options.Unproven, _options.Opened);
    }

    /// <summary>The steps, as far as the folder tells them.</summary>
    protected abstract IReadOnlyList<Step> Plan(Turn turn);

    /// <summary>The command before its folder.</summary>
    protected abstract string Typed(Invocation run);

    /// <summary>Adds what the participant has to tell others. It is said at every run, since people mislay it.</summary>
    protected virtual void Remind(Turn turn) { }

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        run.TypedPassphrases = new Files.TypedPassphrases();
        if (run.Get(_options.Stay))
            return await new Stay(run, _options, TakeTurnAsync).RunAsync();
        return await TakeTurnAsync(new Turn(run, _options, matched: []));
    }

    private async Task<Report> TakeTurnAsync(Turn turn)
    {
        var steps = Plan(turn);
        if (turn.Me is not { } me)
            return Answer(turn, steps);

        turn.Folder.CheckHoldsNoSecret(turn.Home);
        var hadEnded = steps[^1].IsComplete;
        try
        {
            turn.Folder.Dedicate(Typed(turn.Run));
            for (var place = 0; place < steps.Count; place++)
            {
                if (!IsDue(steps, place, me))
                    continue;
                await steps[place].DoAsync();
                turn.HasWorked = true;
                var what = steps[place].What;
                steps = Plan(turn);
                if (steps.Any(step => step.What == what && !step.IsDoneBy(me)))
                    throw Undone(what);
            }
        }
        catch (StepWaitsException waits)
        {
            turn.Result("waiting", "waiting", waits.Message);
        }
        catch (CommandEndedException ended) when (turn.Stays && Turn.Passes(ended))
        {
            turn.Result("waiting", "waiting", ended.Message);
        }
        catch (CommandEndedException) when (turn.HasWorked && !turn.Run.Screen.Json)
        {
            // A step that is done doesn't say again what it leaves to people.
            turn.Run.Screen.Show(turn.Said);
            throw;
        }
        finally
        {
            turn.Folder.MakeReadable();
        }

        CheckHasPart(me, steps);
        if (!hadEnded)
            Remind(turn);
        else if (!turn.Stays)
            turn.Did("this folder says that its ceremony has ended; another one needs a new folder");
        turn.HasPartLeft = turn.Stays && HasPartLeft(me, steps);
        return Answer(turn, steps);
    }

    // A step without anybody is the administrators', before the folder has their policy or their backup.
    private static bool HasPartLeft(Participant me, IReadOnlyList<Step> steps)
    {
        var next = NextOf(steps);
        var open = steps.Where((step, place) => place >= next || step.StaysOpen);
        return next < steps.Count && open.Any(step => step.Who.Contains(me) || (me.IsAdmin && step.Who.Count == 0));
    }

    private static void CheckHasPart(Participant me, IReadOnlyList<Step> steps)
    {
        var everybody = steps.SelectMany(step => step.Who).Distinct().ToList();

        // Until the folder has their policy, anybody may be an administrator.
        var mayHave = me.IsAdmin && !everybody.Exists(participant => participant.IsAdmin);
        if (!everybody.Contains(me) && !mayHave)
            throw CommandEndedException.Usage($"'{me}' has no part in this", $"--as takes {string.Join(", ", everybody)}");
    }

    private static CommandEndedException Undone(string what) =>
        new(
            ExitCode.Refused,
            RefusalCode.StateConflict.Name(),
            $"the folder doesn't show the step that was just taken: {what}",
            "somebody else writes to it, or it holds a policy, key or certificate that doesn't belong there: remove that, and run this again"
        );

    // Somebody who wasn't waited for may still join in, until the next step has been taken.
    private static bool IsDue(IReadOnlyList<Step> steps, int place, Participant me)
    {
        var (step, next) = (steps[place], NextOf(steps));
        return step.Who.Contains(me)
            && place <= next
            && (step.StaysOpen || (next < steps.Count && place >= next - 1))
            && !step.IsDoneBy(me);
    }

    private static int NextOf(IReadOnlyList<Step> steps)
    {
        if (steps[^1].IsComplete)
            return steps.Count;
        var passed = steps.ToList().FindLastIndex(step => step.IsMilestone && step.IsComplete) + 1;
        return passed + steps.Skip(passed).TakeWhile(step => step.IsComplete).Count();
    }

    private Report Answer(Turn turn, IReadOnlyList<Step> steps)
    {
        var (report, next) = (turn.Said, NextOf(steps));
        var rows = steps.Select((step, place) => (Number: place + 1, step.What, step.Who, State: StateOf(place, next))).ToList();
        report.Json["finished"] = next == steps.Count;
        report.Json["steps"] = new JsonArray([
            .. rows.Select(row =>
                (JsonNode)
                    new JsonObject
                    {
                        ["what"] = row.What,
                        ["who"] = Names(row.Who),
                        ["state"] = row.State,
                    }
            ),
        ]);
        if (turn.Me is null)
            report.Table(
                ["step", "state", "who", "what"],
                rows.Select(row => new[] { row.Number.ToString(CultureInfo.InvariantCulture), row.State, Kinds(row.Who), row.What })
            );
        if (next == steps.Count)
            return report.Line($"all {steps.Count} steps are done");

        var missing = steps[next].Missing.ToList();
        report.Json["next"] = new JsonObject { ["step"] = next + 1, ["who"] = Names(missing) };
        return report
            .Line($"next, step {next + 1} of {steps.Count}: {steps[next].What}")
            .Line($"  who: {string.Join(", ", missing)}")
            .Line($"  how: {Typed(turn.Run)} {turn.Run.Get(_options.Folder)} --as {(missing is [var only] ? only.Name : "WHO")}");
    }

    private static string StateOf(int place, int next) =>
        place < next ? "done"
        : place == next ? "next"
        : "later";

    private static JsonArray Names(IEnumerable<Participant> who) => [.. who.Select(participant => (JsonNode)participant.Name)];

    private static string Kinds(IEnumerable<Participant> who) =>
        string.Join(
            ", ",
            who.Select(participant => participant.Name.Split('/') is [var kind, _] ? $"{kind}s" : participant.Name)
                .Distinct()
                .DefaultIfEmpty("admins")
        );
}
