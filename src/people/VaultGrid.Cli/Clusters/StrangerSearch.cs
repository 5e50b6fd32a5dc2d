using VaultGrid.Ceremony.Authorities;
using VaultGrid.Client;

namespace VaultGrid.Cli.Clusters;

/// <summary>
/// Looks for signs that another key than the named ones was a node of a cluster: in the CA directory and in the audit log.
/// </summary>
/// <param name="run">The command.</param>
/// <param name="record">The record that names the devices.</param>
/// <param name="caDirectory">The CA directory; null if none was given.</param>
internal sealed class StrangerSearch(Invocation run, MembershipRecord record, string? caDirectory)
{
    private readonly List<string> _findings = [];

    // Keys whose certificates were all revoked: devices that the operators replaced.
    private readonly HashSet<Hash256> _former = [];

    // Copies that were sent to a node, less those that it logged as taken.
    private readonly Dictionary<(Hash256 Key, string Node), int> _untaken = [];

    /// <summary>What was found, one sentence each.</summary>
    public async Task<IReadOnlyList<string>> RunAsync()
    {
        if (caDirectory is null)
            run.Screen.Progress("warning: no --ca is given, so the certificates that the CA has issued were not searched for strangers");
        else
            SearchCertificates(caDirectory);
        await SearchAuditLogAsync();
        return _findings;
    }

    private void SearchCertificates(string directory)
    {
        using var authorities = GridAuthorities.Open(directory, new AuthorityOptions(), run.Time).OrEnd();
        var devices = authorities
            .Issued.Where(issued => issued.Identity.Node?.Cluster == record.Cluster)
            .ToLookup(issued => (Node: issued.Identity.Node!.Value, Key: new Hash256(Convert.FromHexString(issued.KeyFingerprint))));
        foreach (var certificates in devices)
        {
            var (node, key) = certificates.Key;
            if (certificates.All(issued => issued.RevokedSince is not null))
                _former.Add(key);
            else if (record.DeviceOf(node) != key)
                _findings.Add($"the CA has certified the key {key} as node {node}, and has not revoked it");
        }
    }

    private async Task SearchAuditLogAsync()
    {
        var source = await AuditSource.AskAsync(run.Grid, record.Cluster, run.Cancellation).OrEnd();
        var verified = await (source with { Entries = CountCopiesAsync(source.Entries) }).VerifyAsync(run.Authorities.Current);
        if (!verified.Is(out var verdict, out var refusal))
        {
            _findings.Add($"the audit log does not verify: {refusal.Detail}");
            return;
        }

        _findings.AddRange(verdict.Findings);
        foreach (var node in record.Members().Where(node => source.Ends.All(end => end.Chain != record.DeviceOf(node))))
            _findings.Add($"the audit log may lack entries of node {node}, which did not sign its end");
        foreach (
            var chain in source.Log.Chains.Where(chain => chain.Chain != record.DeviceOf(chain.Node) && !_former.Contains(chain.Chain))
        )
            _findings.Add($"the audit log has entries of the key {chain.Chain} as node {chain.Node}");
        foreach (var ((key, node), count) in _untaken.Where(copies => copies.Value > 0))
            _findings.Add(
                $"key {key} was sent to node {node} more often than that node took it (by {count}); an interrupted copy looks the same"
            );
    }

    private async IAsyncEnumerable<Outcome<AuditEntryStatus>> CountCopiesAsync(IAsyncEnumerable<Outcome<AuditEntryStatus>> entries)
    {
        await foreach (var next in entries)
        {
            if (next.Is(out var entry, out _) && entry is { Outcome: AuditEntry.Done, Key: { } key })
            {
                // The subject of a release is "NAME to NODE".
                if (entry.Action == AuditActions.Release)
                    Count(key, entry.Subject.Split(' ')[^1], 1);
                else if (entry.Action == AuditActions.Accept)
                    Count(key, entry.Node.ToString(), -1);
            }

            yield return next;
        }
    }

    private void Count(Hash256 key, string node, int copies) => _untaken[(key, node)] = _untaken.GetValueOrDefault((key, node)) + copies;
}
