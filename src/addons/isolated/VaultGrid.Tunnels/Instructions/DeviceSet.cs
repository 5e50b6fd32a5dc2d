namespace VaultGrid.Tunnels;

/// <summary>The devices of one user, and how many of them approve.</summary>
public sealed record DeviceSet(int Quorum, IReadOnlyList<DeviceMember> Members) : IWired<DeviceSet>
{
    public const int Limit = 8;

    public static DeviceSet Read(ref WireReader reader)
    {
        var set = new DeviceSet((int)reader.U32(), reader.All<DeviceMember>(Limit));
        return reader.Failed ? set : reader.Valid(set.Checked());
    }

    public void Write(WireWriter writer) => writer.U32((uint)Quorum).All(Members);

    public DeviceMember? Find(Hash256 device) => Members.FirstOrDefault(member => member.Card.Identity.Id == device);

    /// <summary>True for the same quorum, and the same devices under the same numbers.</summary>
    public bool IsSameAs(DeviceSet other) => Quorum == other.Quorum && Members.ToHashSet().SetEquals(other.Members);

    /// <summary>With one more device, under the next number.</summary>
    public DeviceSet With(DeviceCard card) =>
        this with
        {
            Members = [.. Members, new DeviceMember(Members.Select(member => member.Number).DefaultIfEmpty().Max() + 1, card)],
        };

    /// <summary>The set, or why it can't be one: <c>policy.malformed</c>.</summary>
    public Outcome<DeviceSet> Checked()
    {
        if (Members.Count > Limit || Quorum < 1 || Quorum > Members.Count)
            return new Refusal(
                RefusalCode.PolicyMalformed,
                $"{Quorum} of {Members.Count} devices can't approve: a user has 1 to {Limit}, and the quorum is at most their number"
            );
        return
            Members.All(member => member.Number > 0)
            && AreDistinct(member => member.Number)
            && AreDistinct(member => member.Card.Name)
            && AreDistinct(member => Hex.Encode(member.Card.Identity.ToBytes().AsSpan(X25519.Length)))
            ? this
            : new Refusal(RefusalCode.PolicyMalformed, "each device has a number, a name and a signing key of its own");
    }

    private bool AreDistinct<T>(Func<DeviceMember, T> by) => Members.DistinctBy(by).Count() == Members.Count;
}

/// <summary>A device, and the number by which the groups of rules name it.</summary>
public sealed record DeviceMember(uint Number, DeviceCard Card) : IWired<DeviceMember>
{
    public static DeviceMember Read(ref WireReader reader) => new(reader.U32(), Tunnels.Card.ReadAs<DeviceCard>(ref reader));

    public void Write(WireWriter writer) => writer.U32(Number).Put<Card>(Card);
}
