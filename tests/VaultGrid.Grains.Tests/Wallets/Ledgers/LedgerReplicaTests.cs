using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The replica rejects, unchanged, each transition that would break one of Ledgers/SPEC.md, "Invariants".</summary>
public sealed class LedgerReplicaTests
{
    private const long Term = 5;

    private static readonly NodeId Node = NodeId.Parse("1/1");
    private static readonly Roster Old = new([new(Node, Label: 1)]);
    private static readonly Roster New = new([new(Node, Label: 2)]);
    private static readonly NotePlace Committed = new(Term - 1, 9);
    private static readonly NotePlace Uncommitted = new(Term - 1, 10);

    private readonly LedgerReplica _replica = new(
        new()
        {
            Term = Term,
            Tip = Committed,
            Taken = Committed,
        }
    );

    [Fact]
    public void The_term_never_falls()
    {
        AssertViolates("I1", () => _replica.BeginElection(Term));
        _replica.ObserveTerm(Term - 1);
        Assert.Equal(Term, _replica.CurrentTerm);
    }

    [Fact]
    public void A_deposed_leader_cannot_append() => AssertViolates("I2", () => _replica.Append(EntryAt(Uncommitted)));

    [Fact]
    public void A_term_cannot_skip_a_known_entry()
    {
        _replica.Receive(EntryAt(Uncommitted));
        AssertViolates("I3", () => BeginTerm(Committed, [Old], [Old]));
    }

    [Fact]
    public void The_commit_index_never_falls() => AssertViolates("I4", () => TryCommit(Committed with { Number = 1 }));

    [Fact]
    public void A_reconfiguration_passes_through_a_joint_configuration_after_a_committed_entry()
    {
        AssertViolates("I5", () => BeginTerm(Committed, [Old], [New]));
        AssertViolates("I5", () => BeginTerm(Committed, [Old], [New, New]));
        AssertViolates("I5", () => BeginTerm(Committed, [Old, New], [Old]));
        _replica.Receive(EntryAt(Uncommitted));
        AssertViolates("I5", () => BeginTerm(Uncommitted, [Old], [Old, New]));

        Assert.True(TryCommit(Uncommitted));
        BeginTerm(Uncommitted, [Old], [Old, New]);
        Assert.Equal(Term, _replica.LastEntry.Term);
    }

    [Fact]
    public void A_lost_label_cannot_return() => AssertViolates("I6", () => _replica.UpdateFile(new(Node) { Label = 1, LostLabels = [1] }));

    [Fact]
    public void An_entry_is_applied_only_once_it_is_committed()
    {
        _replica.Receive(EntryAt(Uncommitted));
        Assert.False(_replica.TryCommit(Uncommitted, [Old], answered: []));
        AssertViolates("I8", () => _replica.MarkApplied(Uncommitted));

        Assert.True(TryCommit(Uncommitted));
        _replica.MarkApplied(Uncommitted);
        Assert.Equal(Uncommitted, _replica.LastApplied);
    }

    [Fact]
    public void A_replica_is_caught_up_from_its_replay_until_a_newer_entry_arrives()
    {
        Assert.False(_replica.IsCaughtUp);
        _replica.MarkReplayed();
        _replica.Receive(EntryAt(Committed));
        Assert.True(_replica.IsCaughtUp);
        _replica.Receive(EntryAt(Uncommitted));
        Assert.False(_replica.IsCaughtUp);
    }

    private static LedgerRecord EntryAt(NotePlace place) => new(LedgerRecordKind.Entry, place.Term, place.Number, Bytes: default);

    private bool TryCommit(NotePlace entry) =>
        _replica.TryCommit(
            entry,
            [Old],
            [
                new(Node)
                {
                    Label = 1,
                    Term = entry.Term,
                    Tip = entry,
                },
            ]
        );

    private void BeginTerm(NotePlace predecessor, ImmutableArray<Roster> previous, ImmutableArray<Roster> next)
    {
        var origin = new LedgerDatabase(new(0)).Origin;
        var start = new TermNote
        {
            Account = origin.Name,
            Follows = predecessor,
            Rosters = next,
            Origin = origin,
        };
        _replica.BeginTerm(EntryAt(new(Term, predecessor.Number + 1)), start, previous);
    }

    private void AssertViolates(string invariant, Action transition)
    {
        var before = (_replica.State, _replica.LastCommitted, _replica.Unsaved.Count);
        var violation = Assert.Throws<InvalidOperationException>(transition);
        Assert.Contains($" {invariant}:", violation.Message, StringComparison.Ordinal);
        Assert.Equal(before, (_replica.State, _replica.LastCommitted, _replica.Unsaved.Count));
    }
}
