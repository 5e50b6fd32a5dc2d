using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads ahead in a node's log whose first MAC key is lost. A later valid MAC proves that a leader accepted the earlier records.
/// </summary>
internal sealed class LogMacLookahead(ILogHost host, LedgerReplica replica, LedgerMacs macs)
{
    private readonly HashSet<(NodeId, LedgerPosition)> _vouched = [];
    private readonly Dictionary<NodeId, (LedgerPosition End, int Keys)> _failedSearches = [];

    /// <summary>True if a record with a valid MAC follows the known position in a node's log.</summary>
    public async Task<bool> HasLaterValidMacAsync(HolderFile file, LedgerPosition end)
    {
        if (_vouched.Contains((file.Node, file.EndPosition())))
            return true;
        var search = (end, replica.State.SealKeys.Length);
        if (_failedSearches.GetValueOrDefault(file.Node) == search)
            return false;

        var passed = new List<(NodeId, LedgerPosition)>();
        while (file.Count < end.Count)
        {
            passed.Add((file.Node, file.EndPosition()));
            var read = await host.AppendAsync(file.Node, file.EndPosition(), []);
            if (!read.Is(out var page, out _) || macs.Verify(file, page.Notes) is not [_, ..] received)
                return false;
            if (received.Exists(one => one.HasValidMac))
            {
                _vouched.UnionWith(passed);
                return true;
            }

            file = received.Aggregate(file, FollowerLogs.ApplyRecord);
        }

        _failedSearches[file.Node] = search;
        return false;
    }
}
