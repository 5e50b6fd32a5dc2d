using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Client.Device;

/// <summary>An account as a PC gets to see it: no path, and no extended key that would tell other addresses.</summary>
internal sealed record ShownAccount(KeyId Name, PublicKey Key);

/// <summary>A PC's wish for a signature.</summary>
internal sealed record PluggedSigning(PublicKey Key, SigningAlgorithm Algorithm, byte[] Content);

/// <summary>What a PC and a device that is plugged into it say to each other (docs/reference/formats.md, "A device and its PC").</summary>
internal static class PluggedMessages
{
    public const int AccountLimit = 64;

    private const byte Version = 1,
        Accounts = 1,
        Sign = 2;

    private const int TextLimit = 2048,
        KeyLength = 33;

    /// <summary>Only what the device can show in words.</summary>
    public static IReadOnlyList<SigningAlgorithm> Algorithms { get; } =
    [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumTypedData, SigningAlgorithm.EthereumMessage];

    public static ReadOnlyMemory<byte> AskAccounts { get; } = (byte[])[Version, Accounts];

    public static byte[] Ask(PluggedSigning signing) =>
        new WireWriter().U8(Version).U8(Sign).Fixed(signing.Key.Compressed).Text(signing.Algorithm.Name()).Bytes(signing.Content).ToArray();

    public static Outcome<PluggedSigning> ReadSigning(ReadOnlySpan<byte> question)
    {
        var reader = new WireReader(question);
        if (reader.U8() != Version || reader.U8() != Sign)
            reader.Fail("it is of another version");
        var key = PublicKey.Parse(reader.Fixed(KeyLength));
        if (!SigningAlgorithms.TryParse(reader.Text(TextLimit), out var algorithm) || !Algorithms.Contains(algorithm))
            reader.Fail("a PC gets only Ethereum's transactions, typed data and messages signed");
        var content = reader.Bytes(Envelope.ContentLimit).ToArray();
        return reader.End("the PC's question", out var refusal)
            ? key.Then<PluggedSigning>(account => new PluggedSigning(account, algorithm, content))
            : refusal;
    }

    public static byte[] Write(IReadOnlyCollection<ShownAccount> accounts) =>
        new WireWriter().List(accounts, (to, account) => to.Text(account.Name.ToString()).Fixed(account.Key.Compressed)).ToArray();

    public static Outcome<List<ShownAccount>> ReadAccounts(ReadOnlySpan<byte> result)
    {
        var reader = new WireReader(result);
        var accounts = reader.List(AccountLimit, ReadAccount);
        return reader.End("the device's accounts", out var refusal) ? accounts.ToList() : refusal;
    }

    public static byte[] Answer(Outcome<byte[]> outcome) =>
        outcome.Is(out var result, out var refusal)
            ? new WireWriter().Flag(true).Bytes(result).ToArray()
            : new WireWriter().Flag(false).Text(refusal.Code.Name()).Text(refusal.Detail).ToArray();

    public static Outcome<byte[]> ReadAnswer(ReadOnlySpan<byte> answer)
    {
        var reader = new WireReader(answer);
        Outcome<byte[]> outcome = reader.Flag()
            ? reader.Bytes(Envelope.ContentLimit).ToArray()
            : new Refusal(
                RefusalCodes.TryParse(reader.Text(TextLimit), out var code) ? code : RefusalCode.InputUnsupported,
                PlainText.Tidy(reader.Text(TextLimit))
            );
        return reader.End("the device's answer", out var refusal) ? outcome : refusal;
    }

    private static ShownAccount ReadAccount(ref WireReader reader)
    {
        if (KeyId.TryParse(reader.Text(TextLimit), out var name) && PublicKey.Parse(reader.Fixed(KeyLength)).Is(out var key, out _))
            return new ShownAccount(name, key);
        reader.Fail("an account is malformed");
        return null!;
    }
}
