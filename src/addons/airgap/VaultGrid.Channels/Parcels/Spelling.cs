using System.Text;
using System.Text.RegularExpressions;

namespace VaultGrid.Channels;

/// <summary>
/// Turns bytes that JSON spells out, in hex or as PEM, into bytes again, so that a certificate looks the same wherever it stands. The
/// result is a row of runs: form (1), length (7 bits in each byte, the lowest first), bytes.
/// </summary>
internal static partial class Spelling
{
    private const byte AsItIs = 0,
        InHex = 1,
        InPem = 2;
    private const int PemLine = 64;
    private const string LineEnd = @"\n",
        Plus = @"\u002B";

    public static byte[] Fold(byte[] bytes)
    {
        using var folded = new MemoryStream();
        using var writer = new BinaryWriter(folded);
        var done = 0;
        foreach (Match match in Spelt().Matches(Encoding.Latin1.GetString(bytes)))
        {
            var (form, spelt) = match.Groups["hex"].Success ? (InHex, match.Groups["hex"]) : (InPem, match.Groups["pem"]);
            var value = form == InHex ? Convert.FromHexString(spelt.ValueSpan) : FromPem(spelt.Value);
            if (!PublicBytes.Equal(Spell(form, value), bytes.AsSpan(spelt.Index, spelt.Length)))
                continue;
            Run(writer, AsItIs, bytes.AsSpan(done..spelt.Index));
            Run(writer, form, value);
            done = spelt.Index + spelt.Length;
        }

        Run(writer, AsItIs, bytes.AsSpan(done));
        return folded.ToArray();
    }

    /// <summary>The bytes that were folded; null where these are no runs, or come to more than the limit.</summary>
    public static byte[]? Unfold(byte[] folded, int limit)
    {
        using var reader = new BinaryReader(new MemoryStream(folded));
        using var bytes = new MemoryStream();
        try
        {
            while (reader.BaseStream.Position < folded.Length)
            {
                var (form, length) = (reader.ReadByte(), reader.Read7BitEncodedInt());
                if (form > InPem || length < 0 || length > folded.Length - reader.BaseStream.Position)
                    return null;
                var spelt = Spell(form, reader.ReadBytes(length));
                if (spelt.Length > limit - bytes.Length)
                    return null;
                bytes.Write(spelt);
            }

            return bytes.ToArray();
        }
        catch (Exception cut) when (cut is EndOfStreamException or FormatException)
        {
            return null;
        }
    }

    private static void Run(BinaryWriter writer, byte form, ReadOnlySpan<byte> value)
    {
        writer.Write(form);
        writer.Write7BitEncodedInt(value.Length);
        writer.Write(value);
    }

    private static byte[] Spell(byte form, byte[] value) =>
        form switch
        {
            InHex => Encoding.ASCII.GetBytes(Convert.ToHexStringLower(value)),
            InPem => Encoding.ASCII.GetBytes(
                string.Concat(
                    Convert
                        .ToBase64String(value)
                        .Chunk(PemLine)
                        .Select(line => new string(line).Replace("+", Plus, StringComparison.Ordinal) + LineEnd)
                )
            ),
            _ => value,
        };

    private static byte[] FromPem(string lines)
    {
        var value = new byte[lines.Length];
        return Convert.TryFromBase64String(
            lines.Replace(LineEnd, "", StringComparison.Ordinal).Replace(Plus, "+", StringComparison.Ordinal),
            value,
            out var length
        )
            ? value[..length]
            : [];
    }

    [GeneratedRegex(@"0x(?<hex>(?>(?:[0-9a-f]{2}){16,}))|-----\\n(?<pem>[0-9A-Za-z/=\\]{64,})", RegexOptions.ExplicitCapture)]
    private static partial Regex Spelt();
}
