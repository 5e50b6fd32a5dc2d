using System.CommandLine.Help;
using System.CommandLine.Invocation;
using VaultGrid.Cli.Help;

namespace VaultGrid.Cli.Running;

/// <summary>The help of a command, then its example. At the root, the overview.</summary>
internal sealed class HelpWithExamples(HelpAction help) : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var (command, output) = (parseResult.CommandResult.Command, parseResult.InvocationConfiguration.Output);
        if (command is RootCommand)
        {
            output.Write(Overview.Of(command));
            return (int)ExitCode.Done;
        }

        // A hidden command is only left out of listings. System.CommandLine would print no help for it at all.
        if (command.Hidden)
            output.WriteLine("This is a spelling of earlier versions. 'vaultgrid key --help' lists the verbs for all keys.\n");
        command.Hidden = false;

        // 'key backup verify' doesn't take the KEY of 'key backup'.
        foreach (var argument in command.Parents.OfType<LeafCommand>().SelectMany(parent => parent.Arguments))
            argument.Hidden = true;
        var result = help.Invoke(parseResult);
        switch (command)
        {
            case LeafCommand leaf:
                output.WriteLine("Example:");
                foreach (var line in leaf.Example.Split('\n'))
                    output.WriteLine($"  {line}");
                break;
            case GroupCommand group when group.Subcommands.OfType<LeafCommand>().FirstOrDefault(below => !below.Hidden) is { } first:
                output.WriteLine("Example:");
                output.WriteLine($"  {first.Example.Split('\n')[0]}");
                break;
        }

        return result;
    }
}
