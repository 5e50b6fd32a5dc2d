using System.Collections.Immutable;

namespace VaultGrid.Protocols.Refresh;

/// <summary>
/// One receiver's part in the agreement on whether a stuck refresh or resharing makes its version or none (SPEC.md, "Settlement").
/// It is Tendermint's locking rule, with the ceremony as round 0. Pure and immutable.
/// </summary>
/// <param name="Receivers">n and f of the receivers.</param>
/// <param name="Self">This receiver; null for a dealer that only listens.</param>
/// <param name="Kept">The receiver's own last words, and the words that prove its lock or the outcome.</param>
public sealed record Settlement(ThresholdParameters Receivers, PartyIndex? Self, ImmutableHashSet<SettlementWord> Kept)
{
    /// <summary>The version that was agreed on, or zeros for none; null before that.</summary>
    public Hash256? Outcome => Decision(Kept)?[0].Outcome;

    private IEnumerable<SettlementWord> Own => Kept.Where(word => word.Receiver == Self);

    // The receiver's last vote or commit.
    private SettlementWord? Lock =>
        Own.Where(word => word.Step is SettlementStep.Voted or SettlementStep.Committed)
            .Cast<SettlementWord?>()
            .MaxBy(word => word!.Value.Round);

    /// <summary>Takes one step. The result has at most one word that nobody has signed yet: this receiver's next.</summary>
    /// <param name="heard">Words whose signatures were verified.</param>
    public Settlement Hear(IEnumerable<SettlementWord> heard)
    {
        var all = Kept.Union(heard);
        if ((Decision(Kept) ?? Decision(all)) is { } decision)
            return this with { Kept = [.. decision] };
        if (Self is not { } self)
            return this;

        var (round, locked, proof) = (Own.Max(word => (uint?)word.Round) ?? 0, Lock, LatestProof(all));
        var isNewer = proof is not null && !(locked?.Round >= proof[0].Round);
        if (isNewer && proof![0].Round >= Math.Max(round, 1))
            return Keeping(0, [.. proof, new(self, SettlementStep.Committed, proof[0].Round, proof[0].Outcome)]);

        // A locked receiver prepares another outcome only where a quorum has prepared that in a later round.
        var outcome = isNewer ? proof![0].Outcome : locked?.Outcome ?? default;
        var next = OpenRound(all);
        return next > round ? Keeping(locked?.Round ?? 0, [new(self, SettlementStep.Prepared, next, outcome)]) : this;
    }

    private Settlement Keeping(uint lockedRound, SettlementWord[] added) =>
        this with
        {
            Kept = [.. Kept.Where(word => word.Round == 0 || word.Round == lockedRound), .. added],
        };

    private SettlementWord[]? Decision(IEnumerable<SettlementWord> words) =>
        Quorums(words.Where(word => word.Step == SettlementStep.Committed)).FirstOrDefault();

    // A vote may be of another request. More than f seals show that the version is of this one.
    private SettlementWord[]? LatestProof(IEnumerable<SettlementWord> words) =>
        Quorums(words.Where(word => word.Step != SettlementStep.Committed))
            .Where(same => same[0].Round > 0 || same.Count(word => word.Step == SettlementStep.Sealed) > Receivers.Faulty)
            .MaxBy(same => same[0].Round);

    private IEnumerable<SettlementWord[]> Quorums(IEnumerable<SettlementWord> words) =>
        words
            .GroupBy(word => (word.Round, word.Outcome))
            .Select(same => same.OrderBy(word => word.Step).DistinctBy(word => word.Receiver).ToArray())
            .Where(same => same.Length >= Receivers.CertificateQuorum);

    // A round is open once an honest receiver is in it, or a quorum in the one before. So liars can't run away with the numbers.
    private uint OpenRound(IEnumerable<SettlementWord> words)
    {
        var reached = words.GroupBy(word => word.Receiver, (_, said) => said.Max(word => word.Round)).OrderDescending().ToList();
        return Math.Max(reached.ElementAtOrDefault(Receivers.Faulty), reached.ElementAtOrDefault(Receivers.CertificateQuorum - 1) + 1);
    }
}
