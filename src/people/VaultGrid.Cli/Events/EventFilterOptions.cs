namespace VaultGrid.Cli.Events;

/// <summary>Selects events, for a listing or a webhook.</summary>
internal sealed class EventFilterOptions : OptionGroup
{
    private readonly Option<string?> _types = Inputs.Optional(
        "--type TYPES",
        "Only these types or resources, with commas: deposit.final,payment"
    );

    public Option<string?> Account { get; } =
        Inputs.Optional("--account NAME", "Only this wallet account's events, or those of several with commas");

    public string[]? Types(Invocation run) => run.Get(_types) is { } list ? Inputs.Items(list) : null;
}
