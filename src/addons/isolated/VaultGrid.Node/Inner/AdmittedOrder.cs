namespace VaultGrid.Node;

/// <summary>An order for this node, in time, from a device of the account, with the members whose approvals verify.</summary>
internal sealed record AdmittedOrder(Proposal Proposal, Target Target, Account Account, PublicIdentity Sender, byte[] Round)
{
    private readonly IReadOnlyList<DeviceMember> _members = Account.Devices.Members;

    public Instruction Instruction => Proposal.Instruction;

    /// <summary>True where this process has served the order before, and has committed since.</summary>
    public bool IsCommitted { get; init; }

    public Hash256 Hash { get; } = Proposal.Instruction.Hash;

    public IReadOnlyList<DeviceMember> Approvers { get; } = Proposal.Approvers(Account.Devices);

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

    /// <summary>True for the account's last change, sent again.</summary>
    public bool IsRepeated => Account.LastChange == Hash;

    /// <summary>Why it can't be the account's next change.</summary>
    public Refusal? NoChange =>
        MissingQuorum
        ?? (
            Target.Revision == Account.Revision
                ? null
                : new Refusal(RefusalCode.StateConflict, "your keys or devices on this node have changed since this was approved")
        );

    /// <summary>Why it can't let a secret out: that takes the wanted quorum, also while a lower one is in force.</summary>
    public Refusal? NoRelease =>
        IsRepeated ? null
        : Approvers.Count < Account.WantedQuorum
            ? new Refusal(
                RefusalCode.ApprovalQuorum,
                $"a key leaves a node only with your full quorum: {Account.WantedQuorum} of your devices have to approve this, and {Approvers.Count} did"
            )
        : NoChange;

    /// <summary>Why the account takes no key of this name.</summary>
    public Refusal? NoRoom =>
        Key is not null ? new Refusal(RefusalCode.KeyExists, $"you have a key '{KeyName}' on this node already")
        : Account.Keys.Count >= AccountView.KeyLimit
            ? new Refusal(
                RefusalCode.KeyLimit,
                $"a user has at most {AccountView.KeyLimit} keys on one node; each has any number of addresses"
            )
        : null;

    private string? KeyName => (Instruction.Command as UserCommand.OfKey)?.Key;

    /// <summary>The devices of a set whose keys this order shows: its sender's by the tunnel, its approvers' by their signatures.</summary>
    public IEnumerable<DeviceMember> Present(DeviceSet devices) =>
        devices
            .Members.Where(member => member.Card.Identity == Sender)
            .Union(ReferenceEquals(devices.Members, _members) ? Approvers : Proposal.Approvers(devices));

    public Outcome<UserKey> ReadyKey() =>
        Key is not { } key ? NoSuchKey
        : key.View.IsReady ? key
        : new Refusal(RefusalCode.KeyBroken, $"the shares of '{KeyName}' were never finished: destroy it and make it anew");

    public Outcome<UserKey> WholeKey() =>
        Key is not { } key ? NoSuchKey
        : !key.View.IsShared ? key
        : new Refusal(
            RefusalCode.InputUnsupported,
            $"'{KeyName}' is a key in shares, which are never copied or put together: a lost one is repaired"
        );

    /// <summary>Makes it the account's last change, unless it is.</summary>
    public void Revise()
    {
        if (!IsRepeated)
            Account.Revise(Hash);
    }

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
