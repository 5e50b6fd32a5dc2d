using VaultGrid.Client;

namespace VaultGrid.Cli.Grids;

/// <summary>
/// Runs a part of a command at several sites, as <see cref="GridSites"/> does. The part ends its try at a site as it would end the
/// command. It must print no result and write no file. With one address it runs once, as it is.
/// </summary>
internal sealed class SiteCalls(Invocation run)
{
    private readonly AsyncLocal<CancellationToken?> _turn = new();

    /// <summary>Ends the try at a site once another has served; null outside a try.</summary>
    public CancellationToken? Cancellation => _turn.Value;

    public bool AreSeveral => Sites.AreSeveral;

    private GridSites Sites => GridSites.Of(run.Grid);

    /// <summary>At one site after another, until the part's own checks pass.</summary>
    /// <param name="part">Calls and their checks.</param>
    /// <param name="timeout">How long a site has before the next is asked too; null for the usual time.</param>
    public Task<T> AnyAsync<T>(Func<Task<T>> part, TimeSpan? timeout = null)
        where T : notnull =>
        RunAsync(part, each => timeout is { } own ? Sites.AnyAsync(each, own, run.Cancellation) : Sites.AnyAsync(each, run.Cancellation));

    /// <summary>At all sites, until more agree than may lie.</summary>
    public Task<T> AgreedAsync<T, TIdentity>(Func<Task<T>> part, Func<T, TIdentity> identity)
        where T : notnull => RunAsync(part, each => Sites.AgreedAsync(each, identity, run.Cancellation));

    private async Task<T> RunAsync<T>(Func<Task<T>> part, Func<Func<CancellationToken, Task<Outcome<T>>>, Task<Outcome<T>>> ask)
        where T : notnull
    {
        if (!AreSeveral || Cancellation is not null)
            return await part();

        // An end that is no refusal, such as a mistake in the usage, keeps its exit code and hint.
        CommandEndedException? other = null;
        var outcome = await ask(TryAsync);
        return outcome.Refusal?.Code == RefusalCode.InputMalformed && other is not null ? throw other : outcome.OrEnd();

        async Task<Outcome<T>> TryAsync(CancellationToken cancellation)
        {
            _turn.Value = cancellation;
            try
            {
                return await part();
            }
            catch (CommandEndedException ended)
            {
                if (RefusalCodes.TryParse(ended.Code, out var code))
                    return new Refusal(code, ended.Message);
                other = ended;
                return new Refusal(RefusalCode.InputMalformed, ended.Message);
            }
        }
    }
}
