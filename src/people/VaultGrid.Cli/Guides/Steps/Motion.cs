using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>A request that a guide has approved.</summary>
/// <param name="Name">That of its files.</param>
/// <param name="Purpose">What approvers read.</param>
/// <param name="Command">The operator's command that writes it, without its purpose and its file.</param>
/// <param name="IsAsPlanned">Whether a request asks for just what follows from the folder. Any other counts as not written.</param>
internal sealed record Motion(string Name, string Purpose, Func<Task<string[]>> Command, Func<RequestFile, bool> IsAsPlanned)
{
    public Motion(string name, string purpose, Func<string[]> command, Func<RequestFile, bool> isAsPlanned)
        : this(name, purpose, () => Task.FromResult(command()), isAsPlanned) { }

    /// <summary>False once it can't be executed any more, although it hasn't expired.</summary>
    public Func<RequestFile, bool> IsUsable { get; init; } = _ => true;
}
