using VaultGrid.Model.Json;

namespace VaultGrid.Tunnels;

/// <summary>Whole messages, and the fields that many of them have.</summary>
public static class Wired
{
    private const int NameLimit = 64,
        DetailLimit = 500;

    public static byte[] ToBytes<T>(this T value)
        where T : IWired<T> => new WireWriter().Put(value).ToArray();

    /// <summary>Reads a value that takes all the bytes; <c>input.malformed</c>.</summary>
    public static Outcome<T> Parse<T>(ReadOnlySpan<byte> bytes)
        where T : IWired<T>
    {
        var reader = new WireReader(bytes);
        var value = T.Read(ref reader);
        return reader.End("a message", out var refusal) ? value : refusal;
    }

    public static WireWriter Put<T>(this WireWriter writer, T value)
        where T : IWired<T>
    {
        value.Write(writer);
        return writer;
    }

    public static WireWriter All<T>(this WireWriter writer, IReadOnlyCollection<T> values)
        where T : IWired<T> => writer.List(values, (to, value) => value.Write(to));

    public static IReadOnlyList<T> All<T>(this ref WireReader reader, int limit)
        where T : IWired<T> => reader.List(limit, T.Read);

    public static WireWriter Optional<T>(this WireWriter writer, T? value)
        where T : class, IWired<T> => value is null ? writer.Flag(false) : writer.Flag(true).Put(value);

    public static T? Optional<T>(this ref WireReader reader)
        where T : class, IWired<T> => reader.Flag() ? T.Read(ref reader) : null;

    /// <summary>Names of keys, users and parties are safe in paths, on displays and in spreadsheets.</summary>
    public static Outcome<string> CheckName(string name) =>
        name.Length is > 0 and <= NameLimit
        && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '-' or '.' or '_')
            ? name
            : new Refusal(
                RefusalCode.InputMalformed,
                $"a name has 1 to {NameLimit} lower-case letters, digits, '-', '.' and '_', and begins with a letter or digit"
            );

    public static string Name(this ref WireReader reader) => reader.Valid(CheckName(reader.Text(NameLimit)));

    /// <summary>A sentence of another party, without anything that could steer a terminal.</summary>
    public static string Sentence(this ref WireReader reader)
    {
        var text = reader.Text(4 * DetailLimit);
        if (!PlainText.IsPlain(text))
            reader.Fail("a text has control characters");
        return text;
    }

    public static WireWriter Sentence(this WireWriter writer, string text) =>
        writer.Text(string.Concat(text.Take(DetailLimit).Select(c => char.IsAscii(c) && !char.IsControl(c) ? c : '?')));

    /// <summary>The value; a refusal fails the reader.</summary>
    public static T Valid<T>(this ref WireReader reader, Outcome<T> parsed)
        where T : notnull
    {
        if (!parsed.Is(out var value, out var refusal))
            reader.Fail(refusal.Detail);
        return value!;
    }

    internal static SigningAlgorithm Algorithm(this ref WireReader reader)
    {
        if (!SigningAlgorithms.TryParse(reader.Text(NameLimit), out var algorithm))
            reader.Fail("its algorithm is unknown");
        return algorithm;
    }

    internal static DerivationPath Path(this ref WireReader reader) =>
        new([.. reader.List(DerivationPath.MaximumDepth, (ref from) => from.U32())]);

    internal static WireWriter Path(this WireWriter writer, DerivationPath path) =>
        writer.List(path.Steps.ToArray(), (to, step) => to.U32(step));

    internal static T Unknown<T>(this ref WireReader reader, string what)
    {
        reader.Fail($"it is {what} of a kind that this version does not know");
        return default!;
    }
}
