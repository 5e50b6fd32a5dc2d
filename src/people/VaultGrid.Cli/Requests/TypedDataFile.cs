using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>Typed data (EIP-712) as people have it, in any form that <see cref="WrittenTypedData"/> reads.</summary>
internal static class TypedDataFile
{
    /// <summary>Reads a file; it ends the command where it is no typed data.</summary>
    public static WrittenTypedData Read(Invocation run, string path) => Read(run, InputFile.Utf8(path, WrittenTypedData.MaxLength), path);

    /// <summary>Reads the text of one, and says what is left out of it.</summary>
    public static WrittenTypedData Read(Invocation run, byte[] utf8, string name)
    {
        const int MostShown = 10;
        var data = WrittenTypedData.Read(utf8).OrEnd(name);
        if (data.LeftOut.Count == 0)
            return data;

        var members = string.Join(", ", data.LeftOut.Take(MostShown)) + (data.LeftOut.Count > MostShown ? " and more" : "");
        run.Screen.Progress($"note: the types of {name} don't list {members}: not signed, and left out");
        return data;
    }

    /// <summary>The document that is signed. A text that is no typed data ends the command.</summary>
    public static byte[] Read(byte[] utf8, string name = "typed data") => WrittenTypedData.Read(utf8).OrEnd(name).Document.ToArray();

    /// <summary>
    /// True where a file is meant to be typed data, and nothing else that is signed. In a string, its quotes are escaped.
    /// </summary>
    public static bool Is(ReadOnlySpan<byte> utf8) => utf8.IndexOf("\"types"u8) >= 0 || utf8.IndexOf("\"primaryType"u8) >= 0;
}
