namespace VaultGrid.Node;

/// <summary>An order for this node, in time, from a device of the account, with the members whose approvals verify.</summary>
internal sealed record AdmittedOrder(
    Instruction Instruction,
    Target Target,
    Account Account,
    IReadOnlyList<DeviceMember> Approvers,
    byte[] Round
)
{
    public Hash256 Hash { get; } = Instruction.Hash;

    /// <summary>The key that it names, where the account has it.</summary>
    public UserKey? Key => Account.Keys.Find(key => key.View.Name == KeyName);

    public Refusal NoSuchKey => new(RefusalCode.KeyUnknown, $"you have no key '{KeyName}' on this node");

    public Refusal? MissingQuorum =>
        Approvers.Count < Account.Devices.Quorum
            ? new Refusal(
                RefusalCode.ApprovalQuorum,
                $"{Account.Devices.Quorum} of your devices have to approve this, and {Approvers.Count} did"
            )
            : null;

    private string? KeyName => (Instruction.Command as UserCommand.OfKey)?.Key;

    public Outcome<UserKey> ReadyKey() =>
        Key is not { } key ? NoSuchKey
        : key.View.IsReady ? key
        : new Refusal(RefusalCode.KeyBroken, $"the shares of '{KeyName}' were never finished: destroy it and make it anew");

    public Served View() =>
        new(
            new AccountView(
                Target with
                {
                    Revision = Account.Revision,
                },
                Account.Devices,
                [.. Account.Keys.Select(key => key.View)]
            ).ToBytes()
        );
}
