namespace VaultGrid.Chain;

/// <summary>A need, and calls that show whether a node meets it. They change nothing at the node or on its chain.</summary>
/// <typeparam name="TTrial">Makes the calls to one node, and keeps what later probes build on.</typeparam>
/// <param name="Need">The need.</param>
/// <param name="Run">Gets the method's name. It throws a <see cref="ProbeException"/>, or what the call threw, unless that works.</param>
internal sealed record Probe<TTrial>(NodeNeed Need, Func<TTrial, string, Task> Run)
{
    /// <summary>Whether the wallet would ask this of the node. Where that isn't known, the need counts as optional.</summary>
    public Func<TTrial, bool?> Applies { get; private init; } = _ => true;

    public static Probe<TTrial> Required(string method, string without, Func<TTrial, string, Task> run) =>
        new(new(method, NeedWeight.Required, without), run);

    public static Probe<TTrial> Wanted(string method, string without, Func<TTrial, string, Task> run) =>
        new(new(method, NeedWeight.Wanted, without), run);

    public static Probe<TTrial> Optional(string method, string without, Func<TTrial, string, Task> run) =>
        new(new(method, NeedWeight.Optional, without), run);

    public Probe<TTrial> Called(string use) => this with { Need = Need with { Use = use } };

    public Probe<TTrial> OnlyIf(Func<TTrial, bool?> applies) => this with { Applies = applies };
}

/// <summary>Ends a probe with another result than that it works. It never leaves the examiner.</summary>
internal sealed class ProbeException(ProbeResult result, string message) : Exception(message)
{
    public ProbeResult Result => result;

    /// <summary>An earlier need whose fault this is, unless the node has shown that it meets that one.</summary>
    public NodeNeed? Blames { get; init; }

    public static ProbeException Wrong(string seen) => new(ProbeResult.Wrong, seen);

    /// <summary>An earlier probe has failed, and this one isn't to blame.</summary>
    public static ProbeException Lacks(string what) => new(ProbeResult.Untried, $"the node gave no {what} to try it with");
}
