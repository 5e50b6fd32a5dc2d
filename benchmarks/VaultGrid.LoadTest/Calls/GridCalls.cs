using System.Threading.Channels;

namespace VaultGrid.LoadTest;

/// <summary>A mix of calls to a grid. Requests are written and approved ahead of their calls.</summary>
internal sealed class GridCalls(LoadTarget target, OperationMix mix) : ICalls
{
    private const int Prepared = 512;

    private readonly Channel<(RequestSubmission Submission, IReadOnlyList<RequestApproval> Approvals)> _requests = Channel.CreateBounded<(
        RequestSubmission,
        IReadOnlyList<RequestApproval>
    )>(Prepared);

    private Task _preparing = Task.CompletedTask;

    public long? SiloMemory => target.SiloMemory;

    public async Task PrepareAsync(CancellationToken stop)
    {
        if (mix.Sign == 0)
            return;
        _preparing = Task.Run(() => WriteRequestsAsync(stop), CancellationToken.None);
        await _requests.Reader.WaitToReadAsync(stop);
    }

    public async ValueTask<(Operation Operation, Func<Task<string?>> Make)?> NextAsync(long call, CancellationToken stop)
    {
        var operation = mix.At(call);
        if (operation == Operation.Audit)
            return (operation, () => CodeOfAsync(target.AuditAsync(CancellationToken.None)));
        if (operation == Operation.Status)
            return (operation, () => CodeOfAsync(target.Grid.GetGridAsync(CancellationToken.None)));
        try
        {
            var (submission, approvals) = await _requests.Reader.ReadAsync(stop);
            return (operation, () => CodeOfAsync(target.Grid.ExecuteApprovedAsync(submission, approvals, CancellationToken.None)));
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _preparing;
        await target.DisposeAsync();
    }

    private static async Task<string?> CodeOfAsync<T>(Task<Outcome<T>> call)
        where T : notnull => (await call).Refusal?.Code.Name();

    private async Task WriteRequestsAsync(CancellationToken stop)
    {
        try
        {
            while (true)
                await _requests.Writer.WriteAsync(target.NewRequest(), stop);
        }
        catch (OperationCanceledException)
        {
            // The load has ended.
        }
    }
}
