using System.Collections.Immutable;

namespace VaultGrid.Testing;

/// <summary>An instruction for a <see cref="SolanaDraft"/>.</summary>
public sealed record SolanaCall(string Program, ImmutableArray<byte> Data, params ImmutableArray<string> Accounts)
{
    public const string SystemProgram = "11111111111111111111111111111111",
        TokenProgram = "TokenkegQfeZyiNwAJbNbGKPFXCWuBvf9Ss623VQ5DA",
        StakeProgram = "Stake11111111111111111111111111111111111111";

    public static SolanaCall Pays(string from, string to, ulong lamports) =>
        new(SystemProgram, [2, 0, 0, 0, .. BitConverter.GetBytes(lamports)], from, to);

    public static SolanaCall Assigns(string account, string program) =>
        new(SystemProgram, [1, 0, 0, 0, .. SolanaDraft.BytesOf(program)], account);

    public static SolanaCall CreatesTokenAccount(string payer, string account, string wallet, string mint) =>
        new("ATokenGPvbdGVxr1b2hvZbsiqW5xWH25efTNsLJA8knL", [1], payer, account, wallet, mint, SystemProgram, TokenProgram);

    /// <summary>Plain Transfer, behind the creation that names wallet and mint.</summary>
    public static ImmutableArray<SolanaCall> PaysToken(string from, string to, string mint, ulong units) =>
        [
            CreatesTokenAccount(from, SolanaDraft.Somebody("theirs"), to, mint),
            new(TokenProgram, [3, .. BitConverter.GetBytes(units)], SolanaDraft.Somebody("ours"), SolanaDraft.Somebody("theirs"), from),
        ];

    /// <summary>CreateAccountWithSeed, Initialize and DelegateStake.</summary>
    public static ImmutableArray<SolanaCall> Stakes(
        string funder,
        string validator,
        ulong lamports,
        string? withdrawer = null,
        string? account = null
    )
    {
        account ??= SolanaDraft.Somebody("stake");
        var own = SolanaDraft.BytesOf(funder);
        byte[] terms = [.. BitConverter.GetBytes(lamports), .. BitConverter.GetBytes(200UL), .. SolanaDraft.BytesOf(StakeProgram)];
        return
        [
            new(SystemProgram, [3, 0, 0, 0, .. own, .. new byte[8], .. terms], funder, account),
            new(StakeProgram, [0, 0, 0, 0, .. own, .. SolanaDraft.BytesOf(withdrawer ?? funder), .. new byte[48]], account),
            new(StakeProgram, [2, 0, 0, 0], account, validator, funder),
        ];
    }
}
