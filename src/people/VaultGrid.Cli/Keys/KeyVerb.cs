using VaultGrid.Cli.Help;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// A verb for keys of every custody. Some of its options are for some custodies only, which is checked once the custody is known. Fixed to
/// one custody, it is a spelling of earlier versions, such as <c>hsm delete</c>, and is left out of the help.
/// </summary>
internal abstract class KeyVerb : LeafCommand
{
    protected static readonly KeyCustody[] ForClusters = [KeyCustody.Copied, KeyCustody.Dealt];
    protected static readonly KeyCustody[] ForPolicies = [.. ForClusters, KeyCustody.Shared];
    protected static readonly KeyCustody[] ForAll = [.. ForPolicies, KeyCustody.Domain];

    private readonly List<(Option Option, KeyCustody[] Takes, KeyCustody[] Needs)> _options = [];

    protected KeyVerb(string name, string description, string example, KeyCustody? only)
        : base(name, description, example) => (Only, Hidden) = (only, only is not null);

    protected KeyCustody? Only { get; }

    protected static Option<string?> CustodyOption(string description) =>
        Inputs.Optional("--custody", description).Among([.. ForAll.Select(custody => custody.Name())]);

    protected static KeyCustody? ReadCustody(Invocation run, Option<string?> option) =>
        run.Get(option) is { } name && KeyCustodies.TryParse(name, out var custody) ? custody : null;

    /// <summary>Says which custodies take some of the options. The help lists them in the order of these calls.</summary>
    /// <param name="takes">The custodies.</param>
    /// <param name="options">The options.</param>
    /// <param name="needs">The custodies for which a required option is required; null for all that take it.</param>
    protected void Offer(KeyCustody[] takes, IEnumerable<Option> options, KeyCustody[]? needs = null)
    {
        foreach (var option in options)
        {
            var needed = option.Required ? needs ?? takes : [];
            _options.Add((option, takes, needed));
            ListLast(option);
            option.Required = Only is { } only ? needed.Contains(only) : needed.Length == ForAll.Length;
            option.Hidden = Only is { } custody && !takes.Contains(custody);
            if (Only is null && !option.Required && Label(takes, needed) is { } label)
                option.Description = $"({label}) {option.Description}";
        }
    }

    /// <summary>Ends the command if an option is given that the custody doesn't take, or one is missing that it needs.</summary>
    protected void CheckOptions(Invocation run, KeyCustody custody)
    {
        var help = $"see '{this.FullName()} --help'";
        foreach (var (option, takes, _) in _options)
        {
            if (run.IsGiven(option) && !takes.Contains(custody))
                throw CommandEndedException.Usage($"{option.Name} is for custody {Alternatives(takes)}, not for {custody.Name()}", help);
        }

        foreach (var (option, _, needs) in _options)
        {
            if (!run.IsGiven(option) && needs.Contains(custody))
                throw CommandEndedException.Usage($"option '{option.Name}' is required for custody {custody.Name()}", help);
        }
    }

    private static string? Label(KeyCustody[] takes, KeyCustody[] needs)
    {
        if (takes.Length == ForAll.Length)
            return needs is [] ? null : $"required for {Names(needs)}";
        return needs is [] ? Names(takes)
            : needs.Length == takes.Length ? $"{Names(takes)}; required"
            : $"{Names(takes)}; required for {Names(needs)}";
    }

    private static string Names(KeyCustody[] custodies) => string.Join(", ", custodies.Select(custody => custody.Name()));

    private static string Alternatives(KeyCustody[] custodies) =>
        custodies is [var one] ? one.Name() : $"{Names(custodies[..^1])} or {custodies[^1].Name()}";
}
