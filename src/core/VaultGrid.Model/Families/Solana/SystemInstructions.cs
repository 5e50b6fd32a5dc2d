namespace VaultGrid.Model.Solana;

/// <summary>The instructions of the system program, which moves SOL and gives accounts to programs.</summary>
internal static class SystemInstructions
{
    private const byte Create = 0,
        Assign = 1,
        Transfer = 2,
        CreateWithSeed = 3,
        WithdrawNonce = 5,
        InitializeNonce = 6,
        AuthorizeNonce = 7,
        Allocate = 8,
        AllocateWithSeed = 9,
        AssignWithSeed = 10,
        TransferWithSeed = 11;

    // The sizes of an instruction's kind, of a number and of an address.
    private const int Kind = sizeof(uint),
        Number = sizeof(ulong),
        Address = SolanaAddress.Size;

    /// <summary>What a plain Transfer pays; null for any other instruction.</summary>
    public static ulong? LamportsOf(SolanaInstruction call) =>
        call is { Program: SolanaPrograms.System, Data: [Transfer, 0, 0, 0, ..] and { Length: Kind + Number }, Accounts.Length: >= 2 }
            ? call.NumberAt(Kind)
            : null;

    /// <summary>What an account gets that is created for a program; null for any other instruction.</summary>
    public static ulong? LamportsFor(string program, SolanaInstruction call)
    {
        if (call is not { Program: SolanaPrograms.System, Data: [Create or CreateWithSeed, 0, 0, 0, ..], Accounts.Length: >= 2 })
            return null;
        var start = StartOf(call);
        return call.Data.Length - start == Number + Number + Address && call.AddressAt(start + Number + Number) == program
            ? call.NumberAt(start)
            : null;
    }

    /// <summary>Tells the effects; false for any other instruction, and for one with more or fewer bytes.</summary>
    public static bool Read(SolanaInstruction call, SolanaEffects effects)
    {
        if (call.Data is not [var kind, 0, 0, 0, ..])
            return false;

        var start = StartOf(call);
        switch (kind, call.Data.Length - start, call.Accounts.Length)
        {
            case (Transfer or WithdrawNonce, Number, >= 2):
                effects.Pays(effects.Payment(call, call.NumberAt(Kind), call[0], call[1]));
                return true;
            case (TransferWithSeed, Address, >= 3):
                effects.Pays(effects.Payment(call, call.NumberAt(Kind), call[0], call[2]));
                return true;
            case (Create or CreateWithSeed, Number + Number + Address, >= 2):
                // The account or its base signs, so it is no mistaken payee.
                effects.Add(effects.Payment(call, call.NumberAt(start), call[0], call[1]));

                // The new account may be one of the key's own that is still empty.
                Assigns(call, effects, call[1], call.AddressAt(start + Number + Number), call.NumberAt(start + Number));
                return true;
            case (Assign or AssignWithSeed, Address, >= 1):
                Gives(call, effects, call[0], call.AddressAt(start));
                return true;
            case (Allocate, Number, >= 1):
                Allocates(call, effects, call[0], call.NumberAt(start));
                return true;
            case (AllocateWithSeed, Number + Address, >= 1):
                Gives(call, effects, call[0], call.AddressAt(start + Number));
                return true;
            case (InitializeNonce or AuthorizeNonce, Address, >= 1):
                var authority = call.AddressAt(start);
                effects.Controls(call, call[0], authority, $"lets {authority} advance the nonce account {call[0]}, and take its SOL");
                return true;
            default:
                return false;
        }
    }

    // The bytes behind the kind, or behind the base and the seed of an account that has one.
    private static int StartOf(SolanaInstruction call) =>
        call.Data[0] switch
        {
            CreateWithSeed or AllocateWithSeed or AssignWithSeed => call.BehindSeed(Kind + Address),
            TransferWithSeed => call.BehindSeed(Kind + Number),
            _ => Kind,
        };

    private static void Assigns(SolanaInstruction call, SolanaEffects effects, string account, string owner, ulong space)
    {
        if (owner != SolanaPrograms.System)
            Gives(call, effects, account, owner);
        else if (space > 0)
            Allocates(call, effects, account, space);
    }

    private static void Gives(SolanaInstruction call, SolanaEffects effects, string account, string program) =>
        effects.Controls(call, account, program, $"gives the account {account} to the program {program}, with all that it has and gets");

    private static void Allocates(SolanaInstruction call, SolanaEffects effects, string account, ulong space) =>
        effects.Controls(
            call,
            account,
            heir: null,
            $"gives the account {account} {space} bytes of data, so that its key can no longer pay SOL from it"
        );
}
