namespace VaultGrid.Model.Solana;

/// <summary>The programs whose instructions are read. They have the same addresses on every network.</summary>
internal static class SolanaPrograms
{
    public const string System = "11111111111111111111111111111111",
        ComputeBudget = "ComputeBudget111111111111111111111111111111",
        Token = "TokenkegQfeZyiNwAJbNbGKPFXCWuBvf9Ss623VQ5DA",
        Token2022 = "TokenzQdBNbLqP5VEhdkAS6EPFLC1PHnBqCXEpPxuEb",
        AssociatedToken = "ATokenGPvbdGVxr1b2hvZbsiqW5xWH25efTNsLJA8knL";

    public static bool IsToken(string program) => program is Token or Token2022;

    public static bool IsMemo(string program) =>
        program is "MemoSq4gqABAXKb96qnH8TysNcWxMyWCqXgDLGmfcHr" or "Memo1UhkJRfHyvLMcVucJwxXeuD728EqVDDwQDxFMNo";

    /// <summary>True for a program that verifies signatures. The chain charges for each, as for a transaction's own.</summary>
    public static bool IsVerifier(string program) =>
        program
            is "Ed25519SigVerify111111111111111111111111111"
                or "KeccakSecp256k11111111111111111111111111111"
                or "Secp256r1SigVerify1111111111111111111111111";
}
