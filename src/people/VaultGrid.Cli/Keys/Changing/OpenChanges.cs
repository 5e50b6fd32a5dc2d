using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>A policy has one successor, so changes that are open at the same time have to build on each other.</summary>
internal static class OpenChanges
{
    /// <summary>The policy that the request in a file brings; the one in force once that has happened.</summary>
    public static KeyPolicy PolicyAfter(string path, KeyTerms key)
    {
        var file = RequestFile.Read(path);
        if (file.Request.Request is not ChangePolicyRequest change || change.Key != key.Key)
            throw CommandEndedException.Usage($"{path} is no change of the policy of '{key.Policy.KeyId}'");
        var next = KeyPolicy.Parse(file.Policy).OrEnd(path);
        if (next.Number == key.Policy.Number && next.Hash() != key.Policy.Hash())
            throw CommandEndedException.Usage($"another change has ended the one in {path}", "write that one anew, or leave out --after");
        return next.Number > key.Policy.Number ? next : key.Policy;
    }

    public static async Task WarnOfRivalsAsync(Invocation run, KeyTerms key)
    {
        foreach (var rival in await FindAsync(run, key.Key, key.Policy.Hash()))
            run.Screen.Progress(
                $"warning: {Rivalry(rival)}; to have both, write this one with --after and that request's file ('vaultgrid request fetch')"
            );
    }

    /// <summary>What the approver of a change is told about the others that it would end.</summary>
    public static async Task<IEnumerable<string>> WarningsAsync(Invocation run, ChangePolicyRequest change) =>
        (await FindAsync(run, change.Key, change.Policy)).Where(id => id != change.Id).Select(Rivalry);

    private static string Rivalry(RequestId rival) =>
        $"the open request {rival} changes the same policy, and whichever is executed first ends the other";

    private static async Task<List<RequestId>> FindAsync(Invocation run, Hash256 key, Hash256 policy)
    {
        // An administrator may list only what waits for them.
        var caller = run.Identity.Certificate;
        var query = new RequestQuery
        {
            State = "open",
            Awaits = caller.Role == CertificateRole.Admin ? caller.Identity.Uri : null,
            Limit = PageQuery.LimitMax,
        };
        if (!(await run.Grid.ListRequestsAsync(query, run.Cancellation)).Is(out var page, out _))
            return [];

        var found = new List<RequestId>();
        foreach (var listed in page.Items.Where(listed => listed.Action == "change-policy" && (listed.Key ?? key) == key))
        {
            if (
                (await run.Grid.GetRequestAsync(listed.RequestId, run.Cancellation)).Is(out var filed, out _)
                && RequestDocument.Parse((filed.Request ?? default).Span).Is(out var rival, out _)
                && rival.Request.Policy == policy
            )
                found.Add(listed.RequestId);
        }

        return found;
    }
}
