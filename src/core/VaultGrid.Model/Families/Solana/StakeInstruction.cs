namespace VaultGrid.Model.Solana;

/// <summary>
/// What an instruction of the stake program asks for. The program takes each with its sysvars among the accounts or without them, and
/// tells which by one place, as is done here.
/// </summary>
internal abstract record StakeInstruction
{
    private const byte Initialize = 0,
        Authorize = 1,
        DelegateStake = 2,
        Split = 3,
        Withdraw = 4,
        Deactivate = 5,
        SetLockup = 6,
        Merge = 7,
        AuthorizeWithSeed = 8,
        InitializeChecked = 9,
        AuthorizeChecked = 10,
        AuthorizeCheckedWithSeed = 11,
        SetLockupChecked = 12,
        MoveStake = 16,
        MoveLamports = 17;

    // The sizes of an instruction's kind, of an authority's role, of a number and of an address.
    private const int Kind = sizeof(uint),
        Role = sizeof(uint),
        Number = sizeof(ulong),
        Address = SolanaAddress.Size;

    private const string Clock = "SysvarC1ock11111111111111111111111111111111",
        Rent = "SysvarRent111111111111111111111111111111111";

    /// <summary>Null for any other instruction, and for one with more or fewer bytes.</summary>
    public static StakeInstruction? Of(SolanaInstruction call)
    {
        if (call is not { Program: SolanaPrograms.Stake, Data: [var kind, 0, 0, 0, ..], Accounts.Length: >= 1 })
            return null;

        var end = call.Data.Length;
        return (kind, end - Kind, call.Accounts.Length) switch
        {
            (Initialize, (3 * Address) + (2 * Number), _) => new Opening(
                call.AddressAt(Kind),
                call.AddressAt(Kind + Address),
                FirstLockup(call)
            ),
            (InitializeChecked, 0, >= 4) when call[1] == Rent => new Opening(call[2], call[3], null),
            (InitializeChecked, 0, >= 3) when call[1] != Rent => new Opening(call[1], call[2], null),
            (Authorize, Address + Role, _) => HandoverOf(call, call.AddressAt(Kind), Kind + Address),
            (AuthorizeWithSeed, _, _) when call.BehindSeed(Kind + Address + Role) == end - Address => HandoverOf(
                call,
                call.AddressAt(Kind),
                Kind + Address
            ),
            (AuthorizeChecked, Role, >= 3) => HandoverOf(call, call.AccountAt(call[1] == Clock ? 3 : 2), Kind),
            (AuthorizeCheckedWithSeed, _, >= 3) when call.BehindSeed(Kind + Role) == end - Address => HandoverOf(
                call,
                call.AccountAt(call[2] == Clock ? 3 : 2),
                Kind
            ),
            (SetLockup or SetLockupChecked, _, _) => LaterLockup(call, isChecked: kind == SetLockupChecked),
            (DelegateStake, 0, >= 2) => new Delegation(call[1]),
            (Deactivate, 0, _) => new Deactivation(),
            (Split or MoveStake or MoveLamports, Number, >= 2) => new Move(call[0], call[1], call.NumberAt(Kind)),
            (Merge, 0, >= 2) => new Move(call[1], call[0], null),
            (Withdraw, Number, >= 3) when call.AccountAt(call[2] == Clock ? 4 : 2) is { } withdrawer => new Withdrawal(
                withdrawer,
                call[1],
                call.NumberAt(Kind)
            ),
            _ => null,
        };
    }

    private static Handover? HandoverOf(SolanaInstruction call, string? heir, int offset) =>
        heir is not null && call.Data.AsSpan(offset, Role) is [(0 or 1) and var role, 0, 0, 0] ? new(heir, MayWithdraw: role == 1) : null;

    // A custodian has power only while a lockup is in force.
    private static Lockup? FirstLockup(SolanaInstruction call)
    {
        const int Start = Kind + (2 * Address);
        var lockup = new Lockup(call.NumberAt(Start), call.NumberAt(Start + Number), call.AddressAt(Start + (2 * Number)));
        return lockup is { Time: 0, Epoch: 0 } ? null : lockup;
    }

    private static Lockup? LaterLockup(SolanaInstruction call, bool isChecked)
    {
        var offset = Kind;
        var isWhole = true;
        ulong? time = Optional(Number) ? call.NumberAt(offset - Number) : null;
        ulong? epoch = Optional(Number) ? call.NumberAt(offset - Number) : null;
        var written = !isChecked && Optional(Address) ? call.AddressAt(offset - Address) : null;
        return isWhole && offset == call.Data.Length ? new(time, epoch, isChecked ? call.AccountAt(2) : written) : null;

        // Steps over a flag and the value that it announces; true if there is one.
        bool Optional(int size)
        {
            var rest = call.Data.AsSpan(offset);
            var isGiven = rest is [1, ..] && rest.Length > size;
            if (isGiven)
                offset += 1 + size;
            else if (rest is [0, ..])
                offset++;
            else
                isWhole = false;
            return isGiven;
        }
    }

    public sealed record Opening(string Staker, string Withdrawer, Lockup? Locked) : StakeInstruction;

    public sealed record Handover(string Heir, bool MayWithdraw) : StakeInstruction;

    /// <summary>What is null stays as it was.</summary>
    public sealed record Lockup(ulong? Time, ulong? Epoch, string? Custodian) : StakeInstruction;

    public sealed record Delegation(string Validator) : StakeInstruction;

    public sealed record Deactivation : StakeInstruction;

    /// <summary>Between stake accounts with the same authorities and lockup, as the program ensures. Null lamports are all.</summary>
    public sealed record Move(string From, string To, ulong? Lamports) : StakeInstruction;

    public sealed record Withdrawal(string Withdrawer, string To, ulong Lamports) : StakeInstruction;
}
