using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// A key's changes as the grid lists them. A policy has one successor, so a new change builds on the last that is open. A removal or a lift
/// is filed for several places: it then waits for nothing that is less urgent, and no change that it knows of can end it.
/// </summary>
internal sealed class ChangeQueue
{
    /// <summary>How long after its expiry a change that has not taken effect is brought up.</summary>
    public static readonly TimeSpan NewsFor = TimeSpan.FromDays(7);

    private const int MaxOlder = 40;

    // On a phone, each place takes a touch.
    private const int MaxPlaces = 4;

    private ChangeQueue(KeyPolicy inForce, IReadOnlyList<AskedChange> changes)
    {
        (InForce, Changes) = (inForce, changes);
        List<Place> places = [new(inForce, [])];
        for (var at = 0; at < places.Count; at++)
        {
            var place = places[at];
            var next = changes.Where(change => change.IsOpen && place.IsFollowedBy(change)).DistinctBy(change => change.Request.NextPolicy);
            places.AddRange(next.Select(change => new Place(change.Next, [.. place.Ahead, change])));
        }

        Places = places;
    }

    public KeyPolicy InForce { get; }

    /// <summary>All that are open and the latest that have ended, oldest first.</summary>
    public IReadOnlyList<AskedChange> Changes { get; }

    /// <summary>The policy in force, and those that open changes lead to from it, nearest first.</summary>
    public IReadOnlyList<Place> Places { get; }

    public static async Task<Outcome<ChangeQueue>> ReadAsync(Invocation run, Hash256 key, KeyPolicy inForce)
    {
        var query = new RequestQuery { Changes = key, Limit = PageQuery.LimitMax };
        if (!(await run.Grid.ListRequestsAsync(query, run.Cancellation)).Is(out var page, out var refusal))
            return refusal;
        var changes = new List<AskedChange>();
        var recent = page.Items.Where((listed, age) => age < MaxOlder || run.Now - listed.Expires < NewsFor);
        foreach (var listed in recent.Where(listed => listed.Action == "change-policy"))
        {
            if (await AskedChange.FetchAsync(run, listed, inForce) is not { } fetched)
                continue;
            if (!fetched.Is(out var change, out refusal))
                return refusal;
            if (change.Request.Key == key)
                changes.Insert(0, change);
        }

        return new ChangeQueue(inForce, changes);
    }

    /// <summary>The same, but empty where the grid doesn't tell, such as an older one.</summary>
    public static async Task<ChangeQueue> ReadOrEmptyAsync(Invocation run, Hash256 key, KeyPolicy inForce) =>
        (await ReadAsync(run, key, inForce)).Is(out var queue, out _) ? queue : new ChangeQueue(inForce, []);

    /// <summary>The places for which a change is filed, nearest first. A list's last address can go only behind a new one.</summary>
    public List<Place> PlacesFor(KeyAction action)
    {
        var last = Places.MaxBy(place => place.Ahead.Count)!;
        var fitting = Places.Where(place => action(place.Policy).Refusal is null).ToList();
        var edits = fitting.ConvertAll(place => PolicyEdit.Between(place.Policy, action(place.Policy).Value.Next));
        if (edits is not [{ Urgency: not EditUrgency.None } edit, ..] || !edits.TrueForAll(edit.IsSameAs))
            return [last];

        // A lift waits for every removal. A removal waits for none that is itself behind something less urgent.
        var first = Places.Where(place => edit.Urgency == EditUrgency.Lift || place.Ahead.All(ahead => ahead.GoesBefore(edit)));
        var behind = fitting.Where(place => first.All(other => place.Keeps(other, edit)));
        return [.. behind.Take(MaxPlaces - 1).Append(last).Distinct()];
    }

    public Place? PlaceOf(ChangePolicyRequest request) => Places.FirstOrDefault(place => place.Hash == request.Replaces);

    /// <summary>The open changes that end if this policy takes effect, each once.</summary>
    public IEnumerable<AskedChange> RivalsOf(KeyPolicy basis, KeyPolicy next)
    {
        var (from, to, edit) = (basis.Hash(), next.Hash(), PolicyEdit.Between(basis, next));
        var open = Changes.Where(change => change.IsOpen).ToList();
        return open.Where(rival =>
                rival.Request.Replaces == from && rival.Request.NextPolicy != to && edit?.IsSameAs(rival.Edit) is not true
            )
            .Where(rival => !open.Exists(twin => twin.Request.Replaces == to && twin.IsTwinOf(rival)));
    }

    /// <summary>What the asker and the approvers of a change are told about those.</summary>
    public IEnumerable<string> RivalWarnings(KeyPolicy basis, KeyPolicy next) =>
        RivalsOf(basis, next)
            .Select(rival =>
                $"if this takes effect first, it ends the open request {rival.Request.Id} ({rival.Title}), which must then be asked again"
            );

    /// <summary>
    /// The other requests that one answer may go to: byte for byte what this program would write to do the same after other routine
    /// changes.
    /// </summary>
    public IEnumerable<AskedChange> AlternativesOf(ChangePolicyRequest shown, PolicyEdit edit)
    {
        if (edit.Urgency == EditUrgency.None)
            return [];
        return Changes.Where(other => other.IsOpen && other.Request.Id != shown.Id && IsAlternative(other)).Take(MaxPlaces - 1);

        bool IsAlternative(AskedChange other) =>
            PlaceOf(other.Request) is { } place
            && place.Ahead.All(ahead => ahead.Edit is not null)
            && place.Keeps(PlaceOf(shown)!, edit)
            && RoutineChanges.Repeat(place.Policy, edit).Is(out var next, out _)
            && RequestDocument
                .Of(shown with { Id = other.Request.Id, Policy = place.Hash, Replaces = place.Hash, NextPolicy = next.Hash() })
                .Hash == other.Status.Hash;
    }

    /// <summary>A policy that a change can build on, with the open changes that must take effect first.</summary>
    internal sealed record Place(KeyPolicy Policy, IReadOnlyList<AskedChange> Ahead)
    {
        public Hash256 Hash { get; } = Policy.Hash();

        /// <summary>True where an edit here overtakes nothing that it has to wait for at the other place.</summary>
        public bool Keeps(Place other, PolicyEdit edit) =>
            other.Ahead.Where(ahead => ahead.GoesBefore(edit)).All(ahead => Ahead.Any(ahead.IsTwinOf));

        // Behind a change of the administrators, other people would have to approve.
        public bool IsFollowedBy(AskedChange change) =>
            change.Request.Replaces == Hash && change.Next.HasQuorumOf(Policy) && change.Next.CheckFollows(Policy).Refusal is null;
    }
}
