namespace VaultGrid.Cli.Running;

// Arguments and options that the parser reads by itself. A usage is the option's name and, after a blank, what the help calls its value:
// "--out FILE".
internal static partial class Inputs
{
    public static Argument<string> Argument(string name, string description) => new(name) { Description = description };

    public static Argument<T> Argument<T>(string name, string description, ArgumentArity arity) =>
        new(name) { Description = description, Arity = arity };

    public static Option<bool> Flag(string name, string description) => Optional<bool>(name, description);

    public static Option<string?> Optional(string usage, string description) => Optional<string?>(usage, description);

    public static Option<T> Optional<T>(string usage, string description) =>
        usage.Split(' ', 2) is [var name, var value]
            ? new(name) { Description = description, HelpName = value }
            : new(usage) { Description = description };

    /// <summary>An option with a default, which the help shows.</summary>
    public static Option<T> Optional<T>(string usage, string description, T fallback)
    {
        var option = Optional<T>(usage, description);
        option.DefaultValueFactory = _ => fallback;
        return option;
    }

    /// <summary>An option that may be given any number of times.</summary>
    public static Option<string[]> Repeated(string usage, string description) => Optional<string[]>(usage, description, []);

    public static Option<string> Required(string usage, string description) => Required<string>(usage, description);

    public static Option<T> Required<T>(string usage, string description) => Optional<T>(usage, description).With(required: true);

    /// <summary>Adapts an option that several commands declare alike.</summary>
    public static Option<T> With<T>(this Option<T> option, bool required, string? description = null)
    {
        (option.Required, option.Description) = (required, description ?? option.Description);
        return option;
    }

    public static Option<T> Among<T>(this Option<T> option, params string[] values)
    {
        option.AcceptOnlyFromAmong(values);
        return option;
    }

    public static Argument<string> Among(this Argument<string> argument, params string[] values)
    {
        argument.AcceptOnlyFromAmong(values);
        return argument;
    }
}
