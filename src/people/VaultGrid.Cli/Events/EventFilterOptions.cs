using System.CommandLine;

namespace VaultGrid.Cli.Events;

/// <summary>Selects events, for a listing or a webhook.</summary>
internal sealed class EventFilterOptions
{
    private readonly Option<string?> _types = new("--type")
    {
        Description = "Only these types or resources, with commas: deposit.final,payment",
        HelpName = "TYPES",
    };

    public Option<string?> Account { get; } = new("--account") { Description = "Only this wallet account's events", HelpName = "NAME" };

    public IEnumerable<Option> All => [_types, Account];

    public string[]? Types(Invocation run) => run.Get(_types) is { } list ? Inputs.Items(list) : null;
}
