using System.Buffers;
using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto;

/// <summary>What is wrong with a text that should be JSON, as the person who saved it can mend it. Never the text itself.</summary>
public static class JsonFault
{
    /// <summary>What keeps a text from being JSON at all; null where nothing does.</summary>
    public static string? Of(ReadOnlySpan<byte> utf8)
    {
        try
        {
            var reader = new Utf8JsonReader(utf8);
            while (reader.Read())
            {
                // The parser looks into a string only when it is asked for it.
                if (reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName)
                    _ = reader.GetString();
            }

            return null;
        }
        catch (InvalidOperationException)
        {
            return "a string in it is no text: bytes that aren't UTF-8, or half a surrogate pair";
        }
        catch (JsonException fault)
        {
            return Describe(utf8, fault);
        }
    }

    /// <summary>Line and reason of a configuration file that was refused. The parser counts from 0, editors from 1.</summary>
    /// <remarks>The parser's own words are left out: they quote the file, which may hold secrets.</remarks>
    public static string InConfiguration(Exception fault)
    {
        ArgumentNullException.ThrowIfNull(fault);
        var cause = fault.GetBaseException();
        if (cause is JsonException { LineNumber: { } line, BytePositionInLine: var place })
            return $"line {line + 1}, character {place + 1}: this is not JSON; look for a missing comma, quote or bracket";
        return cause.Message.Split('\'') is [var words, var path, ..] && words.Contains("duplicate", StringComparison.Ordinal)
            ? $"{SettingsText.ShownPath(path)} stands twice, and the case of a name makes no difference"
            : "it is not a JSON object";
    }

    /// <summary>Says it: <c>it is empty</c>, <c>it has a comment in line 3, …</c>.</summary>
    /// <param name="utf8">The text.</param>
    /// <param name="fault">What the parser said.</param>
    public static string Describe(ReadOnlySpan<byte> utf8, JsonException fault)
    {
        ArgumentNullException.ThrowIfNull(fault);
        var text = utf8.Trim(" \t\r\n"u8);
        if (text.IsEmpty)
            return "it is empty";
        if (text.StartsWith("```"u8))
            return "it begins with a code fence: only what stands between the two ``` is JSON";
        if (utf8.IndexOf((byte)0) >= 0)
            return "it is not text in UTF-8";
        if (fault.LineNumber is not { } line)
            return "it is not JSON";
        var at = PlaceOf(utf8, line, fault.BytePositionInLine ?? 0);
        var here = utf8[at..];
        var before = utf8[..at].TrimEnd(" \t\r\n"u8);
        if (here is [(byte)'[' or (byte)'{', ..] && fault.Message.Contains("depth", StringComparison.OrdinalIgnoreCase))
            return "it is nested too deeply";
        if (here is [>= 0x80, ..] && Rune.DecodeFromUtf8(here, out var stray, out _) == OperationStatus.Done)
            return $"it has U+{stray.Value:X4} in line {line + 1}, where JSON takes only plain spaces and straight quotes";
        if (here.StartsWith("'"u8))
            return $"it has a single quote in line {line + 1}, as JavaScript and Python print objects; write it out as JSON";
        if (here.StartsWith("/"u8) || here.StartsWith("#"u8))
            return $"it has a comment in line {line + 1}, which JSON doesn't know";
        if (before.EndsWith(","u8) && (here.StartsWith("}"u8) || here.StartsWith("]"u8)))
            return $"it has a comma too many before line {line + 1}, character {fault.BytePositionInLine + 1}";
        return here.IsEmpty
            ? $"it ends too early, in line {line + 1}"
            : $"it is not JSON (line {line + 1}, character {fault.BytePositionInLine + 1})";
    }

    private static int PlaceOf(ReadOnlySpan<byte> utf8, long line, long position)
    {
        var start = 0;
        for (; line > 0 && utf8[start..].IndexOf((byte)'\n') is >= 0 and var end; line--)
            start += end + 1;
        return (int)Math.Min(utf8.Length, start + position);
    }
}
