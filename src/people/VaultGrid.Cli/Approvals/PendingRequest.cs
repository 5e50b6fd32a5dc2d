using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvals;

/// <summary>A request on which an administrator is to decide.</summary>
/// <param name="File">Its bytes and its document. All that is shown and signed comes from these.</param>
/// <param name="Status">What the grid says of it; null for one that was read from a file.</param>
internal sealed record PendingRequest(RequestFile File, RequestStatus? Status)
{
    private const int MaxRefilings = 256;

    /// <summary>Where it was read from; null for a fetched one.</summary>
    public string? Path { get; init; }

    /// <summary>The hashes of the overtaken requests that it was filed for.</summary>
    public IReadOnlyList<Hash256> Overtaken { get; private init; } = [];

    public RequestId Id => File.Request.Request.Id;

    public Hash256 Hash => File.Request.Hash;

    /// <summary>True for a deletion or replacement across sites, which a site may approve after the others have carried it out.</summary>
    public bool TakesLateApprovals => File.Request.Request is (DeleteKeyRequest or RepairShareRequest) and { Policies: not null };

    public bool TakesApprovals => Status is null or { State: "open" } || (TakesLateApprovals && Status.State is "done" or "expired");

    /// <summary>True where it has expired, and takes approvals all the same.</summary>
    public bool IsLate(DateTimeOffset now) => TakesLateApprovals && File.Request.CheckTime(now).Refusal?.Code == RefusalCode.RequestExpired;

    /// <summary>Stops at a request that is closed, or that would go back behind the user's pins.</summary>
    public void CheckApprovable(Invocation run)
    {
        RestorePins.Check(run, File);
        if (!TakesApprovals && Status is { } closed)
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.StateConflict,
                    $"request {Id} is {closed.State}{(closed.Refusal is { } why ? $": {why.Detail}" : "")}"
                )
            );
    }

    /// <summary>
    /// Fetches a filed request. Its bytes must hold the id that was asked for, and name the document that came with them.
    /// </summary>
    public static async Task<PendingRequest> FetchAsync(Invocation run, RequestId id)
    {
        var (file, status) = await RequestFetchCommand.FetchAsync(run, id);
        return new PendingRequest(file, status);
    }

    /// <summary>The same, but for an overtaken change the request that the grid has filed in its place.</summary>
    public static async Task<PendingRequest> FetchNewestAsync(Invocation run, RequestId id)
    {
        var request = await FetchAsync(run, id);
        for (var hops = 0; hops < MaxRefilings && request.Status!.RefiledAs is { } again; hops++)
            request = await FetchAsync(run, again) with { Overtaken = [.. request.Overtaken, request.Hash] };
        if (request.Id != id)
            run.Screen.Progress($"note: another change came first, so request {id} was filed again as {request.Id}");
        return request;
    }
}
