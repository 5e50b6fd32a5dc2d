using System.Text;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Requests;

/// <summary>A text that is to be signed: on the command line, or a file of exactly these bytes.</summary>
internal sealed class TextInput : OptionGroup
{
    private readonly Option<string?> _text = Inputs.Optional("--message TEXT", "The text");
    private readonly Option<string?> _file = Inputs.Optional(
        "--in FILE",
        "A file with the text; every byte of the file is signed, a last line end too"
    );

    public byte[] Read(Invocation run) =>
        (run.Get(_text), run.Get(_file)) switch
        {
            ({ } text, null) => Encoding.UTF8.GetBytes(text),
            (null, { } file) => Noted(run, file, InputFile.Bytes(file)),
            _ => throw CommandEndedException.Usage("give the message once: --message or --in"),
        };

    // Nobody sees these, and who checks the signature against the text as it is shown has others.
    private static byte[] Noted(Invocation run, string file, byte[] text)
    {
        string[] unseen =
        [
            .. text.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? ["a byte order mark"] : Array.Empty<string>(),
            .. text.AsSpan().IndexOf("\r\n"u8) >= 0 ? ["line ends as on Windows"] : Array.Empty<string>(),
            .. text is [.., (byte)'\n'] ? ["a line end behind the last line"] : Array.Empty<string>(),
        ];
        if (unseen.Length > 0)
            run.Screen.Progress(
                $"note: {file} has {string.Join(" and ", unseen)}, signed like the rest: whoever is to check the signature needs exactly these bytes"
            );
        return text;
    }
}
