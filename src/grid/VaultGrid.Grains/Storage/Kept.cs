#pragma warning disable RS0030 // The one place where a grain's record is written.
using Orleans.Core;

namespace VaultGrid.Grains;

/// <summary>
/// A grain's record in storage. What is not stored was not decided: everybody sees the record as it was stored last, and a change takes its
/// place once storage has taken it.
/// Used on the turns of one activation.
/// </summary>
/// <typeparam name="TState">The record; immutable.</typeparam>
internal sealed class Kept<TState>(IStorage<TState> stored, IGrainContext grain)
    where TState : class
{
    private TState? _state;
    private Task _writing = Task.CompletedTask;

    /// <summary>The record as it was stored last.</summary>
    public TState State => _state ??= stored.State ?? Activator.CreateInstance<TState>();

    /// <summary>Reads a record that is <see cref="KeptAttribute.ReadOnDemand"/>.</summary>
    public async Task<TState> ReadAsync(CancellationToken cancellationToken)
    {
        await stored.ReadStateAsync(cancellationToken);
        return _state = stored.State;
    }

    /// <summary>Changes the record. Changes follow each other, each made of what the one before has left.</summary>
    /// <param name="change">Makes the next record; the same one where there is nothing to write.</param>
    /// <param name="cancellationToken">Heeded until the write begins.</param>
    public Task WriteAsync(Func<TState, TState> change, CancellationToken cancellationToken) =>
        _writing = WriteAsync(_writing, change, cancellationToken);

    /// <summary>Removes the record: what the grain is left with is a new one's.</summary>
    /// <param name="cancellationToken">Heeded until the removal begins.</param>
    public Task ClearAsync(CancellationToken cancellationToken) => _writing = ClearAsync(_writing, cancellationToken);

    private async Task ClearAsync(Task before, CancellationToken cancellationToken)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        await stored.ClearStateAsync(CancellationToken.None);
        _state = null;
    }

    private async Task WriteAsync(Task before, Func<TState, TState> change, CancellationToken cancellationToken)
    {
        // What became of that one, its own caller hears.
        await before.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        var (known, next) = (State, change(State));
        if (ReferenceEquals(next, known))
            return;
        stored.State = next;
        try
        {
            await stored.WriteStateAsync(CancellationToken.None);
            _state = next;
        }
        catch
        {
            // Perhaps the answer was lost, not the write: the next activation reads which of the two.
            stored.State = known;
            grain.Deactivate(
                new DeactivationReason(DeactivationReasonCode.ApplicationError, "Its record could not be written."),
                CancellationToken.None
            );
            throw;
        }
    }
}
