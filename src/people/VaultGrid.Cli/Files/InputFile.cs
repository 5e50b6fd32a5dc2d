namespace VaultGrid.Cli.Files;

/// <summary>Reads what a command is given, never more than it can be.</summary>
internal static class InputFile
{
    /// <summary>The bytes of a file; <c>-</c> is standard input.</summary>
    /// <param name="path">The file.</param>
    /// <param name="limit">The most bytes.</param>
    /// <param name="tooLarge">Gets the beginning of a longer file, and may give a refusal that says more than the usual one.</param>
    public static byte[] Bytes(string path, int limit = 1 << 20, Func<byte[], CommandEndedException?>? tooLarge = null)
    {
        using var stream = Open(path);
        using var read = new MemoryStream();
        var buffer = new byte[8192];
        for (int count; (count = stream.Read(buffer)) > 0; )
        {
            read.Write(buffer, 0, count);
            if (read.Length <= limit)
                continue;
            throw tooLarge?.Invoke(read.ToArray())
                ?? CommandEndedException.Refused(new Refusal(RefusalCode.InputTooLarge, $"{path} has more than {limit} bytes"));
        }

        return read.ToArray();
    }

    /// <summary>A text file in UTF-8, however it was saved.</summary>
    public static byte[] Utf8(string path, int limit = 1 << 20) => SavedText.ToUtf8(Bytes(path, limit));

    /// <summary>The same as characters.</summary>
    public static string Text(string path, int limit = 1 << 20) => SavedText.Read(Bytes(path, limit));

    /// <summary>
    /// A text file that has to be JSON, without the white space around it; else the command ends with this code and the cause.
    /// </summary>
    public static byte[] Json(string path, string what, RefusalCode code, int limit = 1 << 20)
    {
        var utf8 = Utf8(path, limit);
        return JsonFault.Of(utf8) is { } fault
            ? throw CommandEndedException.Refused(new Refusal(code, $"{path} is not {what}: {fault}"))
            : utf8.AsSpan().Trim(" \t\r\n"u8).ToArray();
    }

    /// <summary>A file of certificates or keys.</summary>
    public static CredentialFile Credentials(string path)
    {
        using var stream = Open(path);
        return CredentialFile.Load(stream, path).OrEnd();
    }

    /// <summary>The file without a buffer, in which a secret would stay behind.</summary>
    public static Stream Open(string path)
    {
        if (path == "-")
            return Console.OpenStandardInput();
        if (path.Length == 0)
            throw CommandEndedException.Usage("a file's name is empty");
        if (Directory.Exists(path))
            throw CommandEndedException.Usage($"{path} is a directory, not a file");
        if (!File.Exists(path))
            throw CommandEndedException.Usage($"there is no file {path}");
        return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0, FileOptions.SequentialScan);
    }
}
