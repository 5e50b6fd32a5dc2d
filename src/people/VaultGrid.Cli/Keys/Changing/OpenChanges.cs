using VaultGrid.Cli.Files;
using VaultGrid.Client;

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
        return next.Number > key.Policy.Number ? next : key.Policy;
    }

    public static async Task WarnOfRivalsAsync(Invocation run, KeyTerms key)
    {
        var query = new RequestQuery { State = "open", Limit = PageQuery.LimitMax };
        if (!(await run.Grid.ListRequestsAsync(query, run.Cancellation)).Is(out var page, out _))
            return;
        foreach (var listed in page.Items.Where(listed => listed.Action == "change-policy" && (listed.Key ?? key.Key) == key.Key))
        {
            if (
                (await run.Grid.GetRequestAsync(listed.RequestId, run.Cancellation)).Is(out var filed, out _)
                && RequestDocument.Parse((filed.Request ?? default).Span).Is(out var rival, out _)
                && rival.Request.Policy == key.Policy.Hash()
            )
                run.Screen.Progress(
                    $"warning: the open request {listed.RequestId} changes the same policy, and whichever is executed first ends the other; "
                        + "to have both, write this one with --after and that request's file ('vaultgrid request fetch')"
                );
        }
    }
}
