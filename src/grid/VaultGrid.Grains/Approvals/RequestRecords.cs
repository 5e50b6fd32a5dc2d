#pragma warning disable RS0030 // Grain state that 0.1.0 wrote is read and removed here, never written.
using Microsoft.Extensions.DependencyInjection;
using Orleans.Providers;
using Orleans.Storage;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Requests' records, whole whichever version stored them. One of 0.1.0 moves into its row when it is next written, so an upgrade needn't
/// touch millions.
/// </summary>
internal sealed class RequestRecords(
    IRequestHistory history,
    IGrainFactory grains,
    [FromKeyedServices(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)] IGrainStorage storage
)
{
    private const string StateName = "request";

    public async ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken)
    {
        var record = await history.FindAsync(request, cancellationToken);
        if (!record.IsListingOnly)
            return record;
        var state = (await ReadStateAsync(request)).State ?? new ApprovalRequestState();

        // The two were written side by side at the end, and a crash may have left either behind.
        var report =
            state.Report is { State: RequestState.Open } open && record.Report is { State: RequestState.Done } done
                ? done with
                {
                    Request = open.Request,
                    Document = open.Document,
                }
                : state.Report;
        return record with { Report = report, Approvals = state.Approvals, Tried = state.Tried };
    }

    /// <returns>The record as it is stored now.</returns>
    /// <exception cref="InconsistentStateException">Somebody else has written it since it was read.</exception>
    public async Task<RequestRecord> SaveAsync(RequestRecord record) =>
        await history.SaveAsync(record)
        ?? throw new InconsistentStateException($"Request {record.Report!.RequestId} was written by somebody else.");

    // The row goes last: a crash before leaves it to be found, and this to be done again.
    public async Task RemoveAsync(RequestId request, CancellationToken cancellationToken)
    {
        if (await ReadStateAsync(request) is { RecordExists: true } state)
            await storage.ClearStateAsync(StateName, GrainOf(request), state);
        await history.RemoveAsync(request, cancellationToken);
    }

    private async Task<GrainState<ApprovalRequestState>> ReadStateAsync(RequestId request)
    {
        var state = new GrainState<ApprovalRequestState>(new ApprovalRequestState());
        await storage.ReadStateAsync(StateName, GrainOf(request), state);
        return state;
    }

    private GrainId GrainOf(RequestId request) => grains.Request(request).GetGrainId();
}
