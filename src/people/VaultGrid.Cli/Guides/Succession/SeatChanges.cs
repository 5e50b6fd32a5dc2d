using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Succession;

/// <summary>The requests that give the leaver's seats to the successor. Seats with the same quorum go round together.</summary>
internal sealed class SeatChanges(Turn turn, Successor successor, IReadOnlyList<Seat> seats, string[] names)
{
    public bool AreWritten => successor.Swap is not null && Rounds.TrueForAll(round => round.Agenda.IsWritten);

    public IEnumerable<Participant> Staying =>
        seats
            .SelectMany(seat => seat.Policy.Admins)
            .Where(admin => admin.Identity != successor.Leaver.Uri)
            .Select(Participant.Of)
            .Distinct();

    private List<(string Titles, Agenda Agenda)> Rounds =>
        field ??= [
            .. seats.GroupBy(seat => seats.First(other => other.Policy.HasQuorumOf(seat.Policy))).Select(same => RoundOf([.. same])),
        ];

    public IEnumerable<Step> Approvals() =>
        Rounds.Select(round =>
            round.Agenda.Approve($"compare the successor's fingerprint, and approve for {round.Titles}", () => successor.Compare())
        );

    /// <summary>The administrators' policy that follows a participant's own copy; null where the guide doesn't change that.</summary>
    public KeyPolicy? AdminsAfter(KeyPolicy own) =>
        seats.FirstOrDefault(seat => seat.Key is null && seat.Policy.Hash() == own.Hash())?.Next(successor.Swap!, names);

    public Task<bool> TellOpenWorkAsync() =>
        OpenWork.TellAsync(
            turn,
            successor.Leaver,
            seats.Where(seat => seat.Key is not null).Select(seat => (seat.Key!.Value, seat.Next(successor.Swap!, names)))
        );

    public async Task WriteAsync()
    {
        foreach (var (_, agenda) in Rounds)
            await agenda.WriteAsync();
    }

    public async Task ExecuteAsync()
    {
        if (await Seat.SurveyAsync(turn, successor))
            throw new StepWaitsException("a policy has changed since it was asked for: run this again, and the guide asks anew");
        if (await TellOpenWorkAsync())
            throw new StepWaitsException("more requests will end than you were told before: have them decided, and run this again");
        foreach (var (_, agenda) in Rounds)
            await agenda.ExecuteAsync();
        foreach (
            var next in seats
                .Where(seat => seat.Key is null)
                .Select(seat => seat.Next(successor.Swap!, names))
                .DistinctBy(next => next.Hash())
        )
            Keep(next);
    }

    // A rebuild needs every policy since the first.
    private void Keep(KeyPolicy admins)
    {
        var path = turn.Home[$"{OwnDirectory.Kit}/admins-{admins.Number}.json"];
        new Files.OutputFiles().AddUnlessWritten(turn.Home.Prepared(path), admins.ToUtf8()).Write();
    }

    // Enclaves refuse a whole request for one approval of somebody who is revoked.
    private (string, Agenda) RoundOf(List<Seat> same)
    {
        var policy = same[0].Policy;
        var approving = policy with
        {
            Admins = policy.Admins.RemoveAll(admin => successor.IsLeaverRevoked && admin.Identity == successor.Leaver.Uri),
        };
        List<Motion> motions = successor.Swap is { } swap ? same.ConvertAll(seat => seat.MotionFor(turn, successor, swap, names)) : [];
        return (string.Join(", ", same.Select(seat => seat.Title)), new Agenda(turn, approving, motions));
    }
}
