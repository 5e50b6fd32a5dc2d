using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// How much of a limit over time this enclave may let out by itself, so that all that hold a key never let out more than the limit
/// together, though no two of them talk about it.
/// </summary>
/// <remarks>
/// <para>
/// <b>Copies of a key.</b> Each of n nodes may let out L/n in any window W. Where the membership changed, a node goes by the strictest
/// record that was in force at any time in the last W + D (D = <see cref="News"/>): by the largest n, and by nothing where one of the
/// records doesn't name it. Then at any time T all nodes together have let out at most L in (T − W, T]. For let s be the last moment in
/// that stretch at which a node let something out. What it let out in the stretch lies in (s − W, s], so it is at most its part at s. The
/// record R that was in force at T − W − D was in force within [s − W − D, s], since T − W &lt; s ≤ T, and the node has heard of it by s if
/// news takes no longer than D. So its part at s is at most L/n(R), and nothing for who isn't in R. The sum over all nodes is at most n(R)
/// · L/n(R) = L.
/// </para>
/// <para>
/// <b>Several clusters, or holders of shares.</b> Where each signature takes q of n, f of whom may lie, each counts for itself and stops at
/// L·(q − f)/(n − f): a signature is counted by at least q − f of the n − f honest ones, so (q − f) · total ≤ (n − f) · L·(q − f)/(n − f).
/// Of a threshold key the n are clusters, f is 0 (one compromised enclave has the key anyway), and the nodes of a cluster share its part as
/// above. Of a shared key q = f + 1.
/// </para>
/// <para>
/// <b>Who can't answer for the past.</b> An enclave that was restored from an older store, or got a copy of a key that another device of
/// its name may have used, lets out nothing until a window has passed. One that isn't told of a membership record for longer than D goes on
/// by its old part: n nodes of which k are kept from the news of m more let out at most L·(1 + m/(n + m)) together.
/// </para>
/// </remarks>
internal static class LimitPart
{
    /// <summary>How late a node may hear of a membership record.</summary>
    public static readonly TimeSpan News = TimeSpan.FromHours(1);

    /// <summary>The part at a time.</summary>
    public static UInt256 Of(RuleLimit limit, VaultKey key, VaultState state, ImmutableArray<MemberSince> history, DateTimeOffset now)
    {
        var from = now - limit.Window - News;
        if (state.Limits.Since(key.Hash) + limit.Window >= now)
            return UInt256.Zero;
        return key.Material.ShareOfLimit(limit.Most, MostNodes(history, from), from);
    }

    // 0 where this node wasn't a member all the time.
    private static int MostNodes(ImmutableArray<MemberSince> history, DateTimeOffset from)
    {
        var most = 0;
        for (var i = history.Length - 1; i >= 0; i--)
        {
            if (!history[i].IsMember)
                return 0;
            most = Math.Max(most, history[i].Nodes);
            if (history[i].Since <= from)
                break;
        }

        return most;
    }
}

/// <summary>A membership record as limits see it.</summary>
/// <param name="Since">When it took effect.</param>
/// <param name="Nodes">How many nodes it names.</param>
/// <param name="IsMember">Whether this node is one of them.</param>
internal readonly record struct MemberSince(DateTimeOffset Since, int Nodes, bool IsMember);
