namespace VaultGrid.Model.Solana;

/// <summary>An associated token account that a message creates. The chain fails that unless it is this wallet's, for this mint.</summary>
internal sealed record TokenAccount(SolanaInstruction Creation, string Address, string Wallet, string Mint)
{
    // One address in 16 million needs more.
    private const int MaxBumps = 24;

    private static readonly byte[] BehindBump = [.. SolanaAddress.BytesOf(SolanaPrograms.AssociatedToken)!, .. "ProgramDerivedAddress"u8];

    // Any other token program would set the account's size, and so its rent.
    public static TokenAccount? CreatedBy(SolanaInstruction call) =>
        call is { Program: SolanaPrograms.AssociatedToken, Data: [] or [0 or 1], Accounts.Length: >= 6 }
        && call[4] == SolanaPrograms.System
        && SolanaPrograms.IsToken(call[5])
            ? new(call, call[1], call[2], call[3])
            : null;

    /// <summary>True where an address is derived for a wallet and a mint. That proves its mint, but its owner may have changed.</summary>
    /// <remarks>The program signs for one bump only. No token account can be at another's hash, so it needn't be known which.</remarks>
    public static bool IsDerived(string address, string wallet, string program, string mint)
    {
        var wanted = new Hash256(SolanaAddress.BytesOf(address));
        byte[] seeds = [.. SolanaAddress.BytesOf(wallet)!, .. SolanaAddress.BytesOf(program)!, .. SolanaAddress.BytesOf(mint)!];
        return Enumerable
            .Range(0, MaxBumps)
            .Any(tried => Hash256.Sha256([.. seeds, (byte)(byte.MaxValue - tried), .. BehindBump]) == wanted);
    }
}
