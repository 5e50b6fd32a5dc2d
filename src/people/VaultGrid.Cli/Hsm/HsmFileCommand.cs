using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Hsm;

/// <summary>From file to file under a symmetric key. The result has its name only once it is whole.</summary>
internal abstract class HsmFileCommand(string name, string description, string example, HsmFileCommand.Transform transform)
    : LeafCommand(name, description, example)
{
    private readonly SharedKeyInput _key = new();
    private readonly Option<string> _in = Inputs.Required("--in FILE", "The file to read");
    private readonly Option<string> _out = Inputs.Required("--out FILE", "The file to write; the file must not exist");

    protected delegate Task<Outcome<IReadOnlyList<Blame>>> Transform(
        SharedKeyCaller caller,
        VerifiedKey key,
        Stream input,
        Stream output,
        CancellationToken cancellationToken
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var output = OutputFiles.Check(run.Get(_out));
        await using var from = InputFile.Open(run.Get(_in));
        var (key, caller) = await _key.VerifyAsync(run);
        await using var to = OutputData.Open(output);
        var blamed = await transform(caller, key, from, to.Stream, run.Cancellation).OrEnd();
        await to.CommitAsync(run.Cancellation);

        var json = new JsonObject
        {
            ["file"] = output,
            ["blamed"] = new JsonArray([.. blamed.Select(blame => JsonSerializer.SerializeToNode(blame, VaultGridJson.Answers.Blame))]),
        };
        return HsmText.Blamed(new Report(json).Line($"wrote {output}"), blamed);
    }
}
