using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Cases;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvers;

/// <summary>Shows a key's cases to its reviewers and administrators, and signs a reviewer's decisions.</summary>
internal sealed class CaseRoutes
{
    private readonly ShownHashes _shown = new();

    public void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}/cases", ListAsync);
        routes.Get("/console/api/keys/{key}/cases/export", ExportAsync);
    }

    /// <summary>Only where the person is the client that calls the grid: that key signs.</summary>
    public void MapDeciding(ApproverRoutes routes)
    {
        routes.Get("/console/api/queues", QueuesAsync);
        foreach (var decision in Enum.GetValues<ReviewDecision>())
            routes.Post($"/console/api/keys/{{key}}/cases/{CaseReading.VerbOf(decision)}", call => DecideAsync(call, decision));
    }

    private static async Task<CaseQueue> QueueOfAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.FindAsync(call.Run, AdministeredKeys.HashOfRoute(call));
        return new CaseQueue(
            call.Run,
            VerdictCheck.IsReviewer(key.Policy, call.Person) ? key : AdministeredKeys.CheckListed(key, call.Person)
        );
    }

    // The grid's word: nothing is signed from it.
    private static async Task<CaseQueueLine[]> QueuesAsync(ApproverCall call)
    {
        var run = call.Run;
        var queues = new List<CaseQueueLine>();
        foreach (var key in await AdministeredKeys.ClaimedAsync(run, policy => VerdictCheck.IsReviewer(policy, call.Person)))
        {
            var waiting = await run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, new(), run.Cancellation).OrEnd();
            var oldest = waiting.Items is [var first, ..] ? first.Asked : default(DateTimeOffset?);
            queues.Add(new(key.Key, $"{key.Cluster}/{key.Name}", waiting.Items.Count, HasMore: waiting.Next is not null, oldest));
        }

        return [.. queues];
    }

    private static async Task<string> ExportAsync(ApproverCall call)
    {
        var key = (await QueueOfAsync(call)).Key;
        var export = new CaseExport(key.Cluster, key.Key)
        {
            States = [(string?)call.Http.Request.Query["state"] ?? ScreeningStates.Waiting],
        };
        await using var text = new StringWriter(CultureInfo.InvariantCulture);
        _ = await export.WriteAsync(call.Run.Grid.Wallet, text, call.Run.Cancellation).OrEnd();
        return text.ToString();
    }

    private async Task<CaseList> ListAsync(ApproverCall call)
    {
        var queue = await QueueOfAsync(call);
        var asked = call.Http.Request.Query;
        var (cases, next) = await queue.ListAsync(
            new()
            {
                State = asked["state"],
                Case = asked["case"],
                After = asked["after"],
            }
        );
        foreach (var one in cases)
            _shown.Add(call, one.Status.Id);
        return new CaseList(queue.Key.Policy.KeyId.ToString(), [.. cases.Select(one => one.ToJson())], next);
    }

    private async Task<JsonNode> DecideAsync(ApproverCall call, ReviewDecision decision)
    {
        var reason = call.Reason();
        var shown = _shown.Of(call);
        var queue = await QueueOfAsync(call);
        var read = await queue.FindAsync(shown.ToString());

        // A dialog that stood open must not lift a freeze that came meanwhile.
        if (read.Status.Id != shown || (decision != ReviewDecision.Freeze && read.Status.Freeze != call.OptionalHash("freeze")))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, "nothing was signed, since the case has changed: read it again")
            );
        queue.Check(call.Person, read, decision);
        var decided = await queue.DecideAsync(read, decision, reason);
        call.Run.Screen.Progress($"{call.Person.Identity} decided the case {shown}: {decided.Status.State}");
        return decided.ToJson();
    }
}
