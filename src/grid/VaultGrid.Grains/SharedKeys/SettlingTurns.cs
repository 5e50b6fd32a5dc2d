using System.Buffers.Binary;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// The right of way in settlements at one enclave. A site that kept beginning new rounds would let no other finish one. So time is cut into
/// turns, and in each the sites are ranked by a hash that all compute alike. Used on the turns of the bridge.
/// </summary>
internal sealed class SettlingTurns(OtherSites sites, TimeProvider time)
{
    /// <summary>The length of a turn: a few exchanges, and what the sites' clocks may differ by.</summary>
    public static readonly TimeSpan Turn = TimeSpan.FromSeconds(10);

    private readonly Dictionary<(Hash256 Version, Hash256 Request), int> _best = [];
    private long _turn;

    /// <summary>False where a site of better rank has called about the request in this turn.</summary>
    /// <param name="site">Who calls; null for this site.</param>
    /// <param name="plan">A plan of the request.</param>
    public bool Admits(OtherSite? site, CeremonyPlan plan)
    {
        var turn = time.GetUtcNow().UtcTicks / Turn.Ticks;
        if (turn != _turn)
            _best.Clear();
        _turn = turn;

        var members = plan
            .Members.Select(member => member.Node)
            .Where(node => site?.Clusters.Contains(node.Cluster) ?? sites.IsLocal(node));
        var rank = members.Select(node => RankOf(node.Cluster)).DefaultIfEmpty(int.MaxValue).Min();
        if (_best.GetValueOrDefault((plan.Version, plan.Request), int.MaxValue) < rank)
            return false;
        _best[(plan.Version, plan.Request)] = rank;
        return true;
    }

    private int RankOf(ClusterId cluster) =>
        BinaryPrimitives.ReadInt32BigEndian(
            Hash256.Of("settling-turn", new WireWriter().U64((ulong)_turn).U32(cluster.Number).Written).AsSpan()
        );
}
