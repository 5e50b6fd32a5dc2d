using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Channels;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Relays;

/// <summary>Takes what waits in a channel out to be carried: as lines of text, or as pictures for a reader of QR codes.</summary>
internal sealed class RelayExportCommand()
    : LeafCommand(
        "export",
        "Write a channel's messages as text or QR pictures, to be carried by hand",
        "vaultgrid relay export channel --qr pictures"
    )
{
    private readonly Argument<string> _channel = Inputs.Argument("CHANNEL", "The channel's directory");
    private readonly Option<bool> _answers = Inputs.Flag("--answers", "What goes back: answers instead of requests");
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where lines of text go");
    private readonly Option<string?> _pictures = Inputs.Optional("--qr DIR", "A new directory for pictures, one for each line");
    private readonly Option<string?> _moving = Inputs.Optional("--gif FILE", "Where a single moving picture of all goes, for a camera");
    private readonly Option<bool> _whole = Inputs.Flag(
        "--whole",
        "Leave out nothing that pictures have carried before: for a side that has lost that data"
    );
    private readonly Option<bool> _unpacked = Inputs.Flag("--unpacked", "Pictures that version 0.1.0 reads: several times as many");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var (file, pictures, moving) = (run.Get(_out), run.Get(_pictures), run.Get(_moving));
        if (new[] { file, pictures, moving }.OfType<string>().ToList() is not [var target])
            throw CommandEndedException.Usage("give one of --out FILE, --qr DIR and --gif FILE");
        if (pictures is null)
            _ = OutputFiles.Check(target);
        else if (Path.Exists(pictures))
            throw CommandEndedException.Usage(
                $"{pictures} exists already",
                "give a new directory: pictures of two exports are not to be mixed up"
            );
        if (!Directory.Exists(run.Get(_channel)))
            throw CommandEndedException.Usage($"there is no directory {run.Get(_channel)}");

        var channel = new ChannelDirectory(run.Get(_channel));
        var messages = Messages(run, channel).ToList();
        var lines =
            file is not null || run.Get(_unpacked) || messages.Count == 0
                ? [.. messages.SelectMany(each => ChunkText.Split(each.Message.ToBytes()))]
                : ChunkText.SplitParcel(Parcel.Pack(channel, [.. messages.Select(each => each.Message)], run.Get(_whole)).OrEnd());
        if (file is not null)
            new OutputFiles().Add(file, string.Concat(lines.Select(line => line + "\n"))).Write();
        else if (pictures is not null)
            Draw(pictures, lines);
        else if (lines.Count > 0)
            new OutputFiles().Add(target, QrPicture.Gif(lines)).Write();

        var report = new Report(
            new JsonObject
            {
                ["messages"] = new JsonArray([.. messages.Select(each => (JsonNode)each.Subject.ToString())]),
                ["parts"] = lines.Count,
                ["file"] = target,
            }
        ).Line($"{messages.Count} messages in {lines.Count} parts");
        return Task.FromResult(lines.Count == 0 ? report : report.Field(file is null ? "pictures" : "lines", target));
    }

    private IEnumerable<(Hash256 Subject, ChannelMessage Message)> Messages(Invocation run, ChannelDirectory channel)
    {
        var answers = run.Get(_answers);
        foreach (var subject in answers ? channel.Answers : channel.Requests.Where(subject => !Delivered.IsAnswered(channel, subject)))
        {
            if ((answers ? channel.Answer(subject) : channel.Request(subject)) is not { } outcome)
                continue;
            if (outcome.Is(out var message, out var refusal))
                yield return (subject, message);
            else
                run.Screen.Progress($"left out: {subject}: {refusal.Detail}");
        }
    }

    private static void Draw(string directory, IReadOnlyList<string> lines)
    {
        Directory.CreateDirectory(directory);
        try
        {
            foreach (var (index, line) in lines.Index())
                File.WriteAllBytes(
                    Path.Combine(directory, string.Create(CultureInfo.InvariantCulture, $"{index + 1:0000}-of-{lines.Count:0000}.png")),
                    QrPicture.Png(line)
                );
        }
        catch (IOException)
        {
            Directory.Delete(directory, recursive: true);
            throw;
        }
    }
}
