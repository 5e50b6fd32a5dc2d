using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>Looks ahead in a file whose first key is lost, for the seal of a wallet that has taken it as it was.</summary>
internal sealed class SealLookahead(ILogHost home, LedgerReplica draft, LedgerSeals seals)
{
    private readonly HashSet<(NodeId, LedgerPosition)> _vouched = [];
    private readonly Dictionary<NodeId, (LedgerPosition End, int Keys)> _inVain = [];

    /// <summary>True where a known seal follows the file's position.</summary>
    public async Task<bool> VouchForAsync(HolderFile file, LedgerPosition end)
    {
        if (_vouched.Contains((file.Node, file.Position())))
            return true;
        var search = (end, draft.State.SealKeys.Length);
        if (_inVain.GetValueOrDefault(file.Node) == search)
            return false;

        var passed = new List<(NodeId, LedgerPosition)>();
        while (file.Count < end.Count)
        {
            passed.Add((file.Node, file.Position()));
            var read = await home.AppendAsync(file.Node, file.Position(), []);
            if (!read.Is(out var page, out _) || seals.Check(file, page.Notes) is not [_, ..] shown)
                return false;
            if (shown.Exists(one => one.IsSealed))
            {
                _vouched.UnionWith(passed);
                return true;
            }

            file = shown.Aggregate(file, Quorum.After);
        }

        _inVain[file.Node] = search;
        return false;
    }
}
