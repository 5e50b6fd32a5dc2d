using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Succession;

/// <summary>Tells the operator, before anybody approves, what the new policies will do to the requests that are open.</summary>
internal static class OpenWork
{
    /// <returns>True where a request will end that the operator has not been told of before.</returns>
    public static async Task<bool> TellAsync(Turn turn, CertificateIdentity leaver, IEnumerable<(Hash256 Key, KeyPolicy Next)> keys)
    {
        var run = turn.Run;
        var open = await Listing
            .AllAsync(page => run.Grid.ListRequestsAsync(page, run.Cancellation), new RequestQuery { State = "open" })
            .OrEnd();
        var isNews = false;
        foreach (var (key, next) in keys)
        {
            var kept = 0;
            foreach (var listed in open.Where(request => request.Key == key))
            {
                var filed = await run.Grid.GetRequestAsync(listed.RequestId, run.Cancellation).OrEnd();
                if (!next.Keeps(RequestDocument.ParseAsked((filed.Request ?? default).Span).OrEnd().Request))
                {
                    turn.Ask(
                        $"request {listed.RequestId} ({listed.Action}) of '{next.KeyId}' will end: have it decided first, or ask for it again"
                    );
                    isNews |= !turn.Folder.IsMarked($"told-{listed.RequestId}", "ends");
                    turn.Folder.Mark($"told-{listed.RequestId}", "ends");
                    continue;
                }

                kept++;
                if (filed.Approvers.Contains(leaver.Uri))
                    turn.Ask(
                        $"request {listed.RequestId} of '{next.KeyId}' stays open, and needs another approval in the place of the leaver's"
                    );
            }

            turn.Said.Line($"waiting payments of '{next.KeyId}' that stay open: {kept}");
        }

        return isNews;
    }
}
