using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// What a screener judges and signs (docs/reference/formats.md, "Screening"). An enclave makes the sheet of a payment anew from the bytes
/// that it signs, so a screener needs no decoder, and a false sheet gets no signature. The fee is no part of it.
/// </summary>
public sealed record ScreeningSheet
{
    private const byte Version = 1;
    private const int ListLimit = 65_536,
        TextLimit = 1024;

    /// <summary>What it is about.</summary>
    public required SheetKind Kind { get; init; }

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The paths that sign; of a deposit, the path of the address that was paid.</summary>
    public required ImmutableArray<string> Paths { get; init; }

    /// <summary>
    /// What lets it happen only once: its nonce, its coins, or a request whose keepers sign one nonce. A deposit has its id, and its place
    /// on the chain.
    /// </summary>
    public required ImmutableArray<string> Uses { get; init; }

    /// <summary>All that it lets happen.</summary>
    public required ImmutableArray<SheetLine> Lines { get; init; }

    /// <summary>Who paid a deposit, as far as the chain tells. An empty text stands for further ones.</summary>
    public ImmutableArray<string> Senders { get; init; } = [];

    /// <summary>
    /// The addresses to check: a deposit's senders, and every address that a payment names. Signatures don't tell Bitcoin's test networks
    /// apart, so there a payee has both spellings.
    /// </summary>
    public IEnumerable<string> Parties =>
        Kind == SheetKind.Deposit ? Senders.Remove("") : Lines.SelectMany(line => line.Parties).Distinct();

    /// <summary>True where somebody may gain, or have paid, who is not among the <see cref="Parties"/>.</summary>
    public bool HasUnknownParty =>
        Kind == SheetKind.Deposit ? Senders.IsEmpty || Senders.Contains("") : Lines.Any(line => line.HasUnknownParty);

    /// <summary>The sheet of a signature.</summary>
    /// <param name="key">The key that signs.</param>
    /// <param name="reading">What the signature means, before <see cref="SigningReading.SeenBy"/>.</param>
    /// <param name="request">The request that asks for it, if one does.</param>
    public static ScreeningSheet Of(Hash256 key, SigningReading reading, RequestDocument? request)
    {
        ArgumentNullException.ThrowIfNull(reading);
        IEnumerable<string> uses =
            request is { Request: SignRequest { Keepers: not null } } ? [$"request/{request.Hash}"]
            : reading.Spends.IsEmpty ? reading.Parts.Select(part => $"digest/{part.Digest}")
            : reading.Spends;
        return new ScreeningSheet
        {
            Kind = SheetKind.Payment,
            Key = key,
            Paths = Ordered(reading.Parts.Select(part => part.Path.ToString())),
            Uses = Ordered(uses),
            Lines = [.. reading.Effects.Select(SheetLine.Of)],
        };
    }

    /// <summary>The name by which a verdict signs a sheet's bytes.</summary>
    public static Hash256 HashOf(ReadOnlySpan<byte> bytes) => Hash256.Of("screening-sheet", bytes);

    /// <summary>Reads a sheet.</summary>
    public static Outcome<ScreeningSheet> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (reader.U8() != Version)
            reader.Fail($"it is not of version {Version}");
        var sheet = new ScreeningSheet
        {
            Kind = (SheetKind)reader.U8(),
            Key = reader.Hash(),
            Paths = ReadTexts(ref reader),
            Uses = ReadTexts(ref reader),
            Lines = [.. reader.List(ListLimit, ReadLine)],
            Senders = ReadTexts(ref reader),
        };
        if (sheet.Kind is not (SheetKind.Payment or SheetKind.Inquiry or SheetKind.Deposit))
            reader.Fail("it is of an unknown kind");
        return reader.End("the screening sheet", out var refusal) ? sheet : refusal;
    }

    /// <summary>Its one encoding.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .U8(Version)
            .U8((byte)Kind)
            .Hash(Key)
            .List(Paths, WriteText)
            .List(Uses, WriteText)
            .List(Lines, WriteLine)
            .List(Senders, WriteText)
            .ToArray();

    /// <summary>Its name.</summary>
    public Hash256 Hash() => HashOf(ToBytes());

    private static ImmutableArray<string> Ordered(IEnumerable<string> texts) => [.. texts.Distinct().Order(StringComparer.Ordinal)];

    private static void WriteText(WireWriter writer, string? text) => writer.Text(text ?? "");

    private static string? ReadText(ref WireReader reader) => reader.Text(TextLimit) is [_, ..] text ? text : null;

    private static ImmutableArray<string> ReadTexts(ref WireReader reader) =>
        [.. reader.List(ListLimit, (ref WireReader from) => from.Text(TextLimit))];

    private static void WriteLine(WireWriter writer, SheetLine line)
    {
        string?[] texts = [line.Kind.Name(), line.Chain, line.Beneficiary, line.Asset, line.Amount?.ToString(), line.Source, line.Contract];
        foreach (var text in texts)
            WriteText(writer, text);
        writer.Hash(line.Calls);
    }

    private static SheetLine ReadLine(ref WireReader reader)
    {
        if (!EffectKinds.TryParse(reader.Text(TextLimit), out var kind))
            reader.Fail("a line is of an unknown kind");
        return new SheetLine
        {
            Kind = kind,
            Chain = reader.Text(TextLimit),
            Beneficiary = ReadText(ref reader),
            Asset = ReadText(ref reader),
            Amount = ReadAmount(ref reader),
            Source = ReadText(ref reader),
            Contract = ReadText(ref reader),
            Calls = reader.Hash(),
        };
    }

    private static UInt256? ReadAmount(ref WireReader reader)
    {
        if (ReadText(ref reader) is not { } digits)
            return null;
        if (!UInt256.TryParse(digits, out var amount))
            reader.Fail("a line's amount is no number");
        return amount;
    }
}
