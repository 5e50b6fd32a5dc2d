namespace VaultGrid.Model.Solana;

/// <summary>Any of the three instructions that move tokens from one token account to another.</summary>
internal sealed record TokenPayment(string From, string To, string Authority, ulong Amount)
{
    private const byte Transfer = 3,
        TransferChecked = 12,
        FeeExtension = 26,
        TransferCheckedWithFee = 1;

    /// <summary>Null, like the decimals, for plain Transfer.</summary>
    public string? Mint { get; private init; }

    public byte? Decimals { get; private init; }

    /// <summary>The part of the amount that the mint keeps, where the instruction states it.</summary>
    public ulong? Withheld { get; private init; }

    public static TokenPayment? Of(SolanaInstruction call) =>
        (call.Data, call.Data.Length, call.Accounts.Length) switch
        {
            _ when !SolanaPrograms.IsToken(call.Program) => null,
            ([Transfer, ..], 9, >= 3) => new(call[0], call[1], call[2], call.NumberAt(1)),
            ([TransferChecked, ..], 10, >= 4) => Checked(call, 1),
            ([FeeExtension, TransferCheckedWithFee, ..], 19, >= 4) when call.Program == SolanaPrograms.Token2022 => Checked(call, 2) with
            {
                Withheld = call.NumberAt(11),
            },
            _ => null,
        };

    private static TokenPayment Checked(SolanaInstruction call, int offset) =>
        new(call[0], call[2], call[3], call.NumberAt(offset)) { Mint = call[1], Decimals = call.Data[offset + sizeof(ulong)] };
}
