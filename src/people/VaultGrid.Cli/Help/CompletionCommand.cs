using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Help;

internal sealed class CompletionCommand()
    : LeafCommand(
        "completion",
        "Print the script that completes commands and options in a shell",
        "vaultgrid completion bash\nin ~/.bashrc:  source <(vaultgrid completion bash)"
    )
{
    private readonly Argument<string> _shell = Inputs.Argument("SHELL", "bash or zsh").Among("bash", "zsh");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var script = run.Get(_shell) == "zsh" ? CompletionScript.Zsh(CommandLine.Root()) : CompletionScript.Bash(CommandLine.Root());
        return Task.FromResult(
            new Report(new JsonObject { ["script"] = script }).AddAll(script.Split('\n').Select(line => new Report.Part.Line(line)))
        );
    }
}
