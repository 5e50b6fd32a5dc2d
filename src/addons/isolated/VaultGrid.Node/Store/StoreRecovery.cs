using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>
/// Lets a store go on that may be old, without anything in it that is for one use (Tunnels/SPEC.md, "Restores"). What tells that it is old,
/// and by how much, comes from outside the store: the guard, the stamp, the platforms' marks, the clock.
/// </summary>
internal sealed class StoreRecovery(NodeVault vault, SealedFile file)
{
    // Ten batches a minute serve 10,000 requests.
    private const int SecondsPerKey = 6;

    // Platforms that come back one by one may each show a later mark. More of that in a day is the work of a second node.
    private const int MarksOfADay = 3;

    private readonly NodeState _state = vault.State;

    /// <summary>For the operator, who knows that it is a backup. How many Lamport keys were passed over.</summary>
    public Outcome<uint> Restore()
    {
        _state.Overtaken = 0;
        return GoOn(Missed(), "by the operator");
    }

    /// <summary>Before a cycle's work: restores the store if it is a copy, or if a platform has seen a later one.</summary>
    public Refusal? Check(bool isCopy, IEnumerable<NodeMark> marks)
    {
        var later = marks
            .Where(mark => mark.IsBeyond(_state.Lamport.Next, _state.Cycles) && mark.IsSignedBy(vault.Identity.Public))
            .MaxBy(mark => (mark.LamportKey, mark.Cycle));
        if (later is null)
            return isCopy ? GoOn(Missed(), "its files are a copy").Refusal : null;

        var isRecent = (vault.Now - _state.RestoredAt)?.Duration() < TimeSpan.FromDays(1);
        _state.Overtaken = (byte)(isRecent ? _state.Overtaken + 1 : 1);
        if (_state.Overtaken > MarksOfADay)
            return new Refusal(
                RefusalCode.StoreVersion,
                "platforms keep showing cycles that this store has not run: stop the other copy of this node, then run 'vaultgrid-node restore'"
            );

        // A platform that is silent now may have been given some batches more.
        var beyond = (ulong)_state.Lamport.CountTo(later.LamportKey) + (1u << _state.Lamport.PublicKey.Height);
        _state.Cycles = Math.Max(_state.Cycles, later.Cycle);
        return GoOn(Math.Max(beyond, Missed()), "a platform has seen a later store").Refusal;
    }

    // A cycle spends one Lamport key at most, so a guard knows. Without one it is an estimate, which the platforms' marks correct.
    private ulong Missed()
    {
        var counted = Math.Max(file.SpentAtMost(), _state.Lamport.Spent) - _state.Lamport.Spent;
        return file.IsGuardReliable() ? counted : counted + Estimate();
    }

    private ulong Estimate()
    {
        var key = _state.Lamport.PublicKey;
        var byClock = (vault.Now - _state.LatestTime).TotalSeconds / SecondsPerKey;
        var isPlausible = byClock > 0 && byClock < key.Capacity / 4;
        return (key.Capacity >> key.Height) + (ulong)(isPlausible ? byClock : RandomNumberGenerator.GetInt32((int)(key.Capacity / 16) + 1));
    }

    private Outcome<uint> GoOn(ulong skipped, string why)
    {
        if (skipped >= _state.Lamport.Left)
            return new Refusal(
                RefusalCode.StoreVersion,
                $"the store may have spent {skipped} Lamport keys more and has only {_state.Lamport.Left} left: use a newer backup"
            );
        _state.Lamport.Skip(_state.LamportSeed, (uint)skipped);
        file.CatchUp(_state.Lamport.Spent);
        _state.Nonces.DropAll();
        (_state.RestoredAt, _state.IsRestoreDated) = (vault.Now, false);
        vault.Accounts.MarkRestored();
        var subject = $"to entry {_state.Audit.Number}; {skipped} Lamport keys passed over; {why}";
        vault.AuditLog.WriteRestore(new AuditNote("node.restore") { Subject = subject });
        NodeCommand.Say($"warning: the store goes on as a backup: {subject}");
        return (uint)skipped;
    }
}
