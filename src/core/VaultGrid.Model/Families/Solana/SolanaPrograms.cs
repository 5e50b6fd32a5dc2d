namespace VaultGrid.Model.Solana;

/// <summary>The programs whose instructions are read. They have the same addresses on every network.</summary>
internal static class SolanaPrograms
{
    public const string System = "11111111111111111111111111111111",
        ComputeBudget = "ComputeBudget111111111111111111111111111111",
        Token = "TokenkegQfeZyiNwAJbNbGKPFXCWuBvf9Ss623VQ5DA",
        Token2022 = "TokenzQdBNbLqP5VEhdkAS6EPFLC1PHnBqCXEpPxuEb",
        AssociatedToken = "ATokenGPvbdGVxr1b2hvZbsiqW5xWH25efTNsLJA8knL",
        Stake = "Stake11111111111111111111111111111111111111",
        Memo4 = "Memo4c2pN8afCj432Lb7RMVKi9PbQnnW7ewFFaV3oAH";

    /// <summary>The mint of SOL in an account of <see cref="Token"/>.</summary>
    public const string WrappedSol = "So11111111111111111111111111111111111111112";

    public static bool IsWellKnown(string program) =>
        program is System or ComputeBudget or AssociatedToken or Stake or "Vote111111111111111111111111111111111111111"
        || IsToken(program)
        || IsMemo(program)
        || IsVerifier(program);

    public static bool IsToken(string program) => program is Token or Token2022;

    public static bool IsMemo(string program) =>
        program is Memo4 or "MemoSq4gqABAXKb96qnH8TysNcWxMyWCqXgDLGmfcHr" or "Memo1UhkJRfHyvLMcVucJwxXeuD728EqVDDwQDxFMNo";

    /// <summary>True for a program that verifies signatures. The chain charges for each, as for a transaction's own.</summary>
    public static bool IsVerifier(string program) =>
        program
            is "Ed25519SigVerify111111111111111111111111111"
                or "KeccakSecp256k11111111111111111111111111111"
                or "Secp256r1SigVerify1111111111111111111111111";
}
