using VaultGrid.Ceremony.Authorities;

namespace VaultGrid.Cli.Ca;

/// <summary>
/// How long revocation lists last: so long a hostile silo can withhold a revocation, and so often the CA's key is needed.
/// </summary>
internal sealed class ListLifetimeOptions : OptionGroup
{
    private static readonly TimeSpan Shortest = TimeSpan.FromHours(1);
    private static readonly TimeSpan Longest = TimeSpan.FromDays(730);

    public Option<TimeSpan?> Others { get; } =
        Inputs.Span("--list-lifetime", "How long the lists of the CAs below the Root last, 1h to 730d; remembered, at first 120d");

    public Option<TimeSpan?> Root { get; } =
        Inputs.Span("--root-list-lifetime", "How long the Root's list lasts, 1h to 730d; remembered, at first 400d");

    public AuthorityOptions Read(Invocation run) => new() { ListLifetime = Read(run, Others), RootListLifetime = Read(run, Root) };

    private static TimeSpan? Read(Invocation run, Option<TimeSpan?> option) =>
        run.Get(option) is var lifetime && (lifetime < Shortest || lifetime > Longest)
            ? throw CommandEndedException.Usage($"{option.Name} lies between 1h and 730d")
            : lifetime;
}
