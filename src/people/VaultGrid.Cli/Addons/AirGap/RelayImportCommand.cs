using System.Text.Json.Nodes;
using VaultGrid.Channels;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Relays;

/// <summary>
/// Puts carried lines into a channel: what a reader of QR codes wrote, or an exported file; in any order, as often as they come.
/// </summary>
internal sealed class RelayImportCommand()
    : LeafCommand(
        "import",
        "Put messages into a channel that were carried as text or read from QR pictures",
        "vaultgrid relay import channel lines.txt\nfrom pictures: zbarimg -q --raw pictures/*.png | vaultgrid relay import channel -"
    )
{
    private const int LongestFile = 64 << 20;

    private readonly Argument<string> _channel = Inputs.Argument("CHANNEL", "The channel's directory");
    private readonly Argument<string[]> _files = Inputs.Argument<string[]>(
        "FILE",
        "Files of lines; - is standard input",
        ArgumentArity.OneOrMore
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var channel = new ChannelDirectory(run.Get(_channel));
        var assembler = new ChunkAssembler();
        var taken = new List<Hash256>();
        var lines = run.Get(_files)
            .SelectMany(file => InputFile.Text(file, LongestFile).Split('\n'))
            .Where(line => line.Trim().Length > 0)
            .ToList();
        var parts = lines.Where(ChunkText.IsIn).ToList();
        foreach (var line in parts.Count > 0 ? parts : lines)
        {
            _ = assembler.Take(line, out var message).OrEnd();
            if (message is not null)
                taken.Add(Put(channel, message));
        }

        foreach (var messages in assembler.Parcels.Select(parcel => Unpack(channel, parcel)))
        {
            taken.AddRange(messages.Select(message => Put(channel, message)));
            Delivered.DropOthers(channel, messages);
        }

        var missing = assembler.Missing;
        var report = new Report(
            new JsonObject
            {
                ["messages"] = new JsonArray([.. taken.Select(subject => (JsonNode)subject.ToString())]),
                ["missing"] = new JsonArray([
                    .. missing.Select(message =>
                        (JsonNode)
                            new JsonObject
                            {
                                ["message"] = message.Message,
                                ["parts"] = new JsonArray([.. message.Missing.Select(part => (JsonNode)part)]),
                            }
                    ),
                ]),
            }
        )
        {
            Exit = missing.Count == 0 ? ExitCode.Done : ExitCode.Refused,
        };
        report.Line($"{taken.Count} messages taken");
        foreach (var (message, numbers) in missing)
            report.Field($"missing of {message}", string.Join(", ", numbers));
        return Task.FromResult(report);
    }

    private static List<ChannelMessage> Unpack(ChannelDirectory channel, byte[] parcel) =>
        Parcel.Unpack(channel, parcel).Is(out var messages, out var refusal)
            ? messages
            : throw new CommandEndedException(
                ExitCode.Refused,
                refusal.Code.Name(),
                refusal.Detail,
                "have the other side export them anew, with --whole"
            );

    private static Hash256 Put(ChannelDirectory channel, ChannelMessage message)
    {
        var subject = message.Subject().OrEnd();
        channel.Put(subject, message);
        return subject;
    }
}
