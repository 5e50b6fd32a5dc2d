using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>Finds the dealers of a restore, by who answers, and by what the user and the enclaves remember of earlier restores.</summary>
internal sealed class DealerSearch(Invocation run, SharedBackup backup)
{
    private readonly List<string> _hindrances = [];
    private readonly List<(NodeId Node, ShareOpening Opening)> _told = [];

    /// <param name="holders">The new holders.</param>
    /// <param name="newest">The newest version that is known. Its holders may remember a restore that the new ones had no part in.</param>
    public async Task<List<(NodeId Node, DealtBackup Share)>> RunAsync(IReadOnlyList<KeyHolder> holders, KeyVersion newest)
    {
        var known = PinnedOpenings.Read(run);
        var hearsay = new List<ShareOpening>();

        // A node that held a share opens that one, whatever has happened since.
        if (holders.Any(holder => !backup.Holders.Contains(holder.Node)))
        {
            var nodes = holders.Select(holder => holder.Node).ToList();
            known.AddRange(await RememberedAsync(nodes));
            hearsay.AddRange(await RememberedAsync(newest.Holders.Select(holder => holder.Node).Except(nodes)));
        }

        var answering = holders.ToList();
        while (Choose(answering, known, hearsay) is var chosen && chosen.Count == backup.Needed)
        {
            if (await WithSessionKeysAsync(chosen, answering) is { } dealers)
                return dealers;
        }

        var bound = known.Where(opening => opening.Version == backup.Version.Hash() && holders.Contains(opening.Opener)).Distinct();
        _hindrances.AddRange(bound.Select(Hindrance));
        throw new CommandEndedException(
            ExitCode.Refused,
            (answering.Count < holders.Count ? RefusalCode.GridUnavailable : RefusalCode.StateConflict).Name(),
            $"{backup.Needed} holders have to open a share each, and {Choose(answering, known).Count} can{string.Concat(_hindrances)}",
            "start the nodes, give the files of all shares, or name other --holders"
        );
    }

    // It names the source, so that a holder who lies can be left out.
    private string Hindrance(ShareOpening opening)
    {
        var tellers = _told.Where(each => each.Opening == opening).Select(each => each.Node).Distinct().ToList();
        var source = PinnedOpenings.Read(run).Contains(opening) ? "your record" : string.Join(", ", tellers);
        return $"; node {opening.Opener.Node} has had share {opening.Share} according to {source}, and opens no other";
    }

    private IReadOnlyList<(byte Share, NodeId Node)> Choose(List<KeyHolder> holders, IEnumerable<ShareOpening> earlier) =>
        RestoreDealers.Choose(backup.Version, [.. backup.Shares.Select(share => share.Number)], holders, earlier);

    // A node that is being removed must not be able to stop that with a lie.
    private IReadOnlyList<(byte Share, NodeId Node)> Choose(List<KeyHolder> holders, List<ShareOpening> known, List<ShareOpening> hearsay)
    {
        if (Choose(holders, [.. known, .. hearsay]) is var careful && careful.Count == backup.Needed)
            return careful;
        var chosen = Choose(holders, known);
        foreach (var (_, share, opener) in hearsay.Except(known).Where(_ => chosen.Count == backup.Needed))
            run.Screen.Progress(
                $"warning: only a holder that leaves says that node {opener.Node} has had share {share}: stop if that is so"
            );
        return chosen;
    }

    // Null where one is silent, who then leaves the list.
    private async Task<List<(NodeId, DealtBackup)>?> WithSessionKeysAsync(
        IEnumerable<(byte Share, NodeId Node)> chosen,
        List<KeyHolder> answering
    )
    {
        var dealers = new List<(NodeId, DealtBackup)>();
        foreach (var (share, node) in chosen)
        {
            if (!(await SessionKeys.AskAsync(run, node)).Is(out var said, out var refusal))
            {
                _hindrances.Add($"; node {node}: {refusal.Detail}");
                answering.RemoveAll(holder => holder.Node == node);
                return null;
            }

            var file = backup.Shares.First(kept => kept.Number == share).File;
            dealers.Add((node, new DealtBackup(file.Signed, new(said.Statement, said.Certificate, said.Signature), [])));
        }

        return dealers;
    }

    // No signature is checked: an answer can only rule dealers out, as a relay can by hiding their session keys.
    private async Task<List<ShareOpening>> RememberedAsync(IEnumerable<NodeId> nodes)
    {
        var question = new OpeningsQuestion(backup.Version.Hash()).ToBytes();
        var openings = new List<(NodeId Node, ShareOpening Opening)>();
        foreach (var node in nodes)
        {
            var answer = await run.Sites.AtSiteOfAsync(node.Cluster, () =>
                run.Grid.VerifyBackupAsync(node, new(question), run.Cancellation)
            );
            if (answer.Then(said => ShareOpenings.Parse(said.Statement.Span)).Is(out var told, out var refusal))
                openings.AddRange(told.All.Where(IsPossible).Select(opening => (node, opening)));
            else
                run.Screen.Progress($"note: node {node} doesn't say who has opened this backup before: {refusal.Detail}");
        }

        _told.AddRange(openings);
        return openings.ConvertAll(each => each.Opening);
    }

    // No restore gives another share to a node that held one.
    private bool IsPossible(ShareOpening opening) => !backup.Holders.Contains(opening.Opener.Node);
}
