namespace VaultGrid.Testing;

/// <summary>A legacy message of Solana that pays SOL, for tests that must name a key's own addresses.</summary>
/// <param name="FeePayer">The first signer.</param>
/// <param name="From">Whose SOL is paid.</param>
/// <param name="To">The payee.</param>
/// <param name="Lamports">How much; zero leaves the payment out.</param>
public sealed record SolanaDraft(string FeePayer, string From, string To, ulong Lamports)
{
    private const string SystemProgram = SolanaCall.SystemProgram,
        Budget = "ComputeBudget111111111111111111111111111111",
        Blockhashes = "SysvarRecentB1ockHashes11111111111111111111";

    /// <summary>The recent blockhash, or the one from which the nonce was made.</summary>
    public string Blockhash { get; init; } = Somebody("block");

    /// <summary>The nonce account; null for a message that lives by its blockhash.</summary>
    public string? Nonce { get; init; }

    /// <summary>Lamports on top of the fee for its signatures.</summary>
    public ulong Priority { get; init; }

    /// <summary>A further instruction, on the payee and the payer.</summary>
    public (string Program, byte[] Data)? Other { get; init; }

    /// <summary>Its last instructions.</summary>
    public IReadOnlyList<SolanaCall> More { get; init; } = [];

    /// <summary>An address that nobody has.</summary>
    public static string Somebody(string name) => Base58Text.Encode(Hash256.Sha256(System.Text.Encoding.UTF8.GetBytes(name)).AsSpan());

    public byte[] ToBytes()
    {
        List<string> signers = [.. new[] { FeePayer, From }.Distinct()];
        List<string> accounts = [.. signers.Union([To, Nonce ?? To, SystemProgram, Budget, Blockhashes, Other?.Program ?? Budget])];
        accounts = [.. accounts.Union(More.SelectMany(call => call.Accounts.Add(call.Program)))];
        List<byte[]> calls = [];
        if (Nonce is not null)
            calls.Add(Call(SystemProgram, [4, 0, 0, 0], Nonce, Blockhashes, FeePayer));
        calls.Add(Call(Budget, [2, .. BitConverter.GetBytes(1_000_000)]));
        calls.Add(Call(Budget, [3, .. BitConverter.GetBytes(Priority)]));
        if (Lamports > 0)
            calls.Add(Call(SystemProgram, [2, 0, 0, 0, .. BitConverter.GetBytes(Lamports)], From, To));
        if (Other is var (other, bytes))
            calls.Add(Call(other, bytes, To, From, From));
        calls.AddRange(More.Select(call => Call(call.Program, [.. call.Data], [.. call.Accounts])));

        var lifetime = Nonce is null ? BytesOf(Blockhash) : Hash256.Sha256([.. "DURABLE_NONCE"u8, .. BytesOf(Blockhash)]).ToArray();
        return
        [
            (byte)signers.Count,
            0,
            3,
            (byte)accounts.Count,
            .. accounts.SelectMany(BytesOf),
            .. lifetime,
            (byte)calls.Count,
            .. calls.SelectMany(call => call),
        ];

        byte[] Call(string program, byte[] data, params string[] named) =>
            [
                (byte)accounts.IndexOf(program),
                (byte)named.Length,
                .. named.Select(one => (byte)accounts.IndexOf(one)),
                (byte)data.Length,
                .. data,
            ];
    }

    internal static byte[] BytesOf(string text) => Base58Text.TryDecode(text, out var bytes) ? bytes : throw new FormatException(text);
}
