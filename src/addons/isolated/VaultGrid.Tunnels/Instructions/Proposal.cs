namespace VaultGrid.Tunnels;

/// <summary>An instruction with the approvals that it has so far. As text it goes from one of the user's devices to the next.</summary>
public sealed record Proposal(Instruction Instruction, IReadOnlyList<DeviceApproval> Approvals) : IWired<Proposal>
{
    private const string Label = "VAULTGRID PROPOSAL";

    public static Proposal Read(ref WireReader reader) => new(Instruction.Read(ref reader), reader.All<DeviceApproval>(DeviceSet.Limit));

    public static Outcome<Proposal> FromText(string text) => Armor.Open<Proposal>(Label, text);

    public string ToText() => Armor.Write(Label, this);

    public void Write(WireWriter writer) => writer.Put(Instruction).All(Approvals);

    /// <summary>The members that have signed it, each once.</summary>
    public IReadOnlyList<DeviceMember> Approvers(DeviceSet devices)
    {
        var statement = Instruction.ApprovalStatement;
        return
        [
            .. devices.Members.Where(member =>
                Approvals.Any(approval =>
                    approval.Device == member.Card.Identity.Id && member.Card.Identity.Verifies(statement, approval.Signature)
                )
            ),
        ];
    }
}

/// <summary>A device's signature of <see cref="Instruction.ApprovalStatement"/>.</summary>
public sealed record DeviceApproval(Hash256 Device, byte[] Signature) : IWired<DeviceApproval>
{
    public static DeviceApproval Read(ref WireReader reader) => new(reader.Hash(), reader.Fixed(Ed25519.SignatureLength).ToArray());

    public void Write(WireWriter writer) => writer.Hash(Device).Fixed(Signature);
}
