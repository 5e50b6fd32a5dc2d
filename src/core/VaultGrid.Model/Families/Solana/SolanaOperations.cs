using System.Collections.Frozen;

namespace VaultGrid.Model.Solana;

/// <summary>
/// Instructions as <c>calling</c> names them: a program, a slash, and its makers' name for the instruction or the first bytes of its data.
/// Stored policies have these names, so none may change or go.
/// </summary>
internal static class SolanaOperations
{
    private const int MaxBytes = 32;

    private static readonly FrozenDictionary<string, string> Programs = new Dictionary<string, string>
    {
        ["system"] = SolanaPrograms.System,
        ["token"] = SolanaPrograms.Token,
        ["token-2022"] = SolanaPrograms.Token2022,
        ["associated-token"] = SolanaPrograms.AssociatedToken,
        ["stake"] = SolanaPrograms.Stake,
    }.ToFrozenDictionary();

    // Each name stands at the place of its number.
    private static readonly string[] OfSystem = Words(
        """
        CreateAccount Assign Transfer CreateAccountWithSeed AdvanceNonceAccount WithdrawNonceAccount InitializeNonceAccount
        AuthorizeNonceAccount Allocate AllocateWithSeed AssignWithSeed TransferWithSeed UpgradeNonceAccount CreateAccountAllowPrefund
        """
    );
    private static readonly string[] OfToken = Words(
        """
        InitializeMint InitializeAccount InitializeMultisig Transfer Approve Revoke SetAuthority MintTo Burn CloseAccount FreezeAccount
        ThawAccount TransferChecked ApproveChecked MintToChecked BurnChecked InitializeAccount2 SyncNative InitializeAccount3
        InitializeMultisig2 InitializeMint2
        """
    );
    private static readonly string[] OfAssociatedToken = Words("Create CreateIdempotent RecoverNested");
    private static readonly string[] OfStake = Words(
        """
        Initialize Authorize DelegateStake Split Withdraw Deactivate SetLockup Merge AuthorizeWithSeed InitializeChecked AuthorizeChecked
        AuthorizeCheckedWithSeed SetLockupChecked GetMinimumDelegation DeactivateDelinquent Redelegate MoveStake MoveLamports
        """
    );

    public static string Of(SolanaInstruction call)
    {
        // That program takes no data for Create.
        byte[] data = call is { Program: SolanaPrograms.AssociatedToken, Data: [] } ? [0] : call.Data;
        return $"{call.Program}/0x{Convert.ToHexStringLower(data, 0, Math.Min(data.Length, MaxBytes))}";
    }

    /// <summary>What <see cref="Of"/> begins with for the instructions that a rule's word names; null for any other word.</summary>
    public static string? PrefixOf(string word)
    {
        if (word.Split('/') is not [var named, var instruction])
            return null;
        var program = Programs.GetValueOrDefault(named, named);
        return SolanaAddress.BytesOf(program) is not null && DigitsOf(program, instruction) is { } digits ? $"{program}/0x{digits}" : null;
    }

    /// <summary>Such as <c>token/Burn</c>; null where it has no name here.</summary>
    public static string? NameOf(SolanaInstruction call) =>
        call.Data is [var number, ..] && NamesAt(call.Program).ElementAtOrDefault(number) is { } name
            ? $"{Programs.First(known => known.Value == call.Program).Key}/{name}"
            : null;

    /// <summary>True for a program that keeps accounts' assets, and for its instructions.</summary>
    public static bool CanMoveFunds(string programOrPrefix) =>
        programOrPrefix.Split('/')[0] is SolanaPrograms.System or SolanaPrograms.Token or SolanaPrograms.Token2022 or SolanaPrograms.Stake;

    /// <summary>True for the instructions by which more SOL can be staked.</summary>
    public static bool Stakes(string prefix) =>
        Words("stake/Initialize stake/InitializeChecked stake/DelegateStake stake/Merge")
            .Any(word => prefix.StartsWith(PrefixOf(word)!, StringComparison.Ordinal));

    private static string? DigitsOf(string program, string instruction)
    {
        if (instruction is ['0', 'x', .. { Length: > 0 and <= 2 * MaxBytes } digits])
            return digits.Length % 2 == 0 && digits.All(char.IsAsciiHexDigitLower) ? digits : null;
        if (program == SolanaPrograms.Token2022 && instruction == "TransferCheckedWithFee")
            return "1a01";
        var number = Array.IndexOf(NamesAt(program), instruction);
        return number < 0 ? null : Convert.ToHexStringLower([(byte)number]);
    }

    private static string[] NamesAt(string program) =>
        program switch
        {
            SolanaPrograms.System => OfSystem,
            SolanaPrograms.Token or SolanaPrograms.Token2022 => OfToken,
            SolanaPrograms.AssociatedToken => OfAssociatedToken,
            SolanaPrograms.Stake => OfStake,
            _ => [],
        };

    private static string[] Words(string text) => text.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
