using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Pins;

/// <summary>With pins, every member must confirm revocation lists that the grid says it has published.</summary>
internal static class PublishedLists
{
    public static async Task<Report> ConfirmAsync(Invocation run, AuthorityBundle bundle, AuthoritiesPublished published, Report answer)
    {
        if (run.VerifierOrWarn() is not { } verifier)
            return answer;
        var clusters = published.Nodes.Select(node => node.Node.Cluster);
        return ConfirmationText.Add(run, answer, await verifier.ConfirmListsAsync(bundle, clusters, run.Cancellation).OrEnd());
    }
}
