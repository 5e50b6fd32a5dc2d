namespace VaultGrid.Client.Device;

/// <summary>What a user wants to change about their devices, on all nodes at once.</summary>
/// <param name="Added">Devices that come, or stay.</param>
/// <param name="Removed">The names of those that go.</param>
/// <param name="Quorum">Null leaves it as it is.</param>
public sealed record DeviceChange(IReadOnlyList<DeviceCard> Added, IReadOnlyList<string> Removed, int? Quorum = null)
{
    /// <summary>
    /// The one set that all these nodes are to get; <c>state.conflict</c> where they disagree about something that the change leaves open.
    /// </summary>
    /// <remarks>No node's word settles that: one that missed a removal, or lies, would bring a stolen device back everywhere.</remarks>
    public Outcome<DeviceSet> ApplyTo(IReadOnlyList<AccountView> views)
    {
        // A node that holds nothing yet has no opinion.
        var isUsed = views.Any(view => view.Target.Revision > 0);
        var sets = views.Where(view => view.Target.Revision > 0 || !isUsed).Select(view => view.Devices).ToList();
        var unsettled = sets.SelectMany(set => set.Members)
            .Select(member => member.Card)
            .Where(card => !Added.Contains(card) && !Removed.Contains(card.Name));
        if (unsettled.FirstOrDefault(card => !sets.All(set => set.Members.Any(member => member.Card == card))) is { } disputed)
            return new Refusal(
                RefusalCode.StateConflict,
                $"only some of your nodes have the device '{disputed.Name}': add its card, or remove it"
            );
        if (Quorum is null && sets.DistinctBy(set => set.Quorum).Count() > 1)
            return new Refusal(RefusalCode.StateConflict, "your nodes have different quorums: name the one you want");

        var before = sets.MaxBy(set => set.Members.Count)!;
        var all = Added.Aggregate(before, (set, card) => set.Find(card.Identity.Id) is null ? set.With(card) : set);
        return new DeviceSet(
            Quorum ?? before.Quorum,
            [.. all.Members.Except(before.Members.Where(member => Removed.Contains(member.Card.Name)))]
        );
    }
}
