using Microsoft.Extensions.Options;
using Orleans.Storage;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Customers;
using VaultGrid.Grains.Screenings;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Where a silo takes requests. A grain keeps order among the commands on one; reading it, and a plain signature that is filed and done in
/// one call, need none.
/// </summary>
internal sealed class RequestDesk(
    IGrainFactory grains,
    RequestRecords records,
    ApprovalScreen screen,
    PolicyView policies,
    JointExecution joint,
    RejectionSpread rejections,
    HolderBook holders,
    NodeRoute routing,
    MemberList members,
    SharedKeyDesk sharedKeys,
    ScreeningDesk screenings,
    RightsView rights,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ApprovalInstruments instruments,
    ILogger<ApprovalRequestGrain> logger
)
{
    // Whoever files under an id waits for who is at it already, who may be signing without a grain.
    private readonly RequestTurns _turns = new();

    public IGrainFactory Grains => grains;

    public RequestRecords Records => records;

    public ApprovalScreen Screen => screen;

    public PolicyView Policies => policies;

    public JointExecution Joint => joint;

    public RejectionSpread Rejections => rejections;

    public HolderBook Holders => holders;

    public NodeRoute Routing => routing;

    public MemberList Members => members;

    public SharedKeyDesk SharedKeys => sharedKeys;

    public ScreeningDesk Screenings => screenings;

    public UnsharedKeys Unshared { get; } = new();

    public GridGrainOptions Options => options.Value;

    public TimeProvider Time => time;

    public ApprovalInstruments Instruments => instruments;

    public ILogger Logger => logger;

    /// <summary>Reads a request's record, for one command.</summary>
    public async ValueTask<RequestHandling> OpenAsync(RequestId request, CancellationToken cancellationToken) =>
        new(this, request, await FindAsync(request, cancellationToken));

    /// <summary>A request's record: while it is open, with the approvals that still count; afterwards as it ended.</summary>
    public async ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken)
    {
        var record = await records.FindAsync(request, cancellationToken);
        return record.Report is { State: RequestState.Open } ? await this.WithoutLapsedAsync(record, cancellationToken) : record;
    }

    /// <summary>The same for a page of the history, whose rows have no certificates.</summary>
    public async Task<HistoryPage> RecountAsync(HistoryPage page, CancellationToken cancellationToken)
    {
        var rows = ImmutableArray.CreateBuilder<RequestReport>(page.Requests.Length);
        foreach (var row in page.Requests)
        {
            rows.Add(
                row is { State: RequestState.Open, Approvers.IsEmpty: false }
                && await FindAsync(row.RequestId, cancellationToken) is { HasLapsed: true, Report: { } now }
                    ? row with
                    {
                        Approvers = now.Approvers,
                        Parts = now.Parts,
                    }
                    : row
            );
        }

        return page with
        {
            Requests = rows.MoveToImmutable(),
        };
    }

    /// <summary>Files a request.</summary>
    public async Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken)
    {
        using var turn = await _turns.TakeAsync(request, cancellationToken);
        return await GrainOf(request).SubmitAsync(command, cancellationToken);
    }

    /// <summary>Tells where a request stands.</summary>
    public async Task<Answer<RequestReport>> GetAsync(RequestId request, CancellationToken cancellationToken) =>
        await ChangeSpread.AddAsync(grains, members, (await OpenAsync(request, cancellationToken)).Get(), cancellationToken);

    /// <summary>Executes a request with the approvals that it has gathered.</summary>
    public async Task<Answer<RequestReport>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        await CompletedAsync(request, await GrainOf(request).ExecuteAsync(cancellationToken), cancellationToken);

    /// <summary>Files, approves and executes.</summary>
    public async Task<Answer<RequestReport>> ExecuteApprovedAsync(
        RequestId request,
        ExecuteRequest command,
        CancellationToken cancellationToken
    ) => await CompletedAsync(request, await ExecuteInTurnAsync(request, command, cancellationToken), cancellationToken);

    // Approvals that came with the call have woken no account.
    private async Task<Answer<RequestReport>> CompletedAsync(
        RequestId request,
        Answer<RequestReport> answer,
        CancellationToken cancellationToken
    )
    {
        if (answer.Refusal?.Detail == RequestHandling.LeftToWallet.Detail)
        {
            await grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key).NoticeApprovalAsync(request, cancellationToken);
            answer = await GrainOf(request).ExecuteAsync(cancellationToken);
        }

        return await ChangeSpread.AddAsync(grains, members, answer, cancellationToken);
    }

    private async Task<Answer<RequestReport>> ExecuteInTurnAsync(
        RequestId request,
        ExecuteRequest command,
        CancellationToken cancellationToken
    )
    {
        using var turn = await _turns.TakeAsync(request, cancellationToken);
        try
        {
            // Looked for first, though nearly every id is new: a repetition is not signed again, nor are other bytes under a known id.
            var handling = await OpenAsync(request, cancellationToken);
            if (await handling.NeedsNoOrderAsync(command.Submission, cancellationToken))
                return await handling.ExecuteApprovedAsync(command, cancellationToken);
        }
        catch (InconsistentStateException)
        {
            // Filed at another silo meanwhile: what stands there counts.
        }

        return await GrainOf(request).ExecuteApprovedAsync(command, cancellationToken);
    }

    /// <summary>The grain that keeps order among a request's commands.</summary>
    public IApprovalRequestGrain GrainOf(RequestId request) => grains.GetGrain<IApprovalRequestGrain>(request.ToString());

    /// <summary>The customers whom a request's clusters are assigned to now.</summary>
    public async ValueTask<ImmutableArray<string>> CustomersAsync(
        ImmutableArray<ClusterId> clusters,
        CancellationToken cancellationToken
    ) =>
        (await rights.GetAsync(cancellationToken)).Document is { } document
            ? Assignments.CustomersOf(Assignments.In(document), clusters)
            : (await grains.GetGrain<ICustomersGrain>(IGridGrain.Key).OfAsync(new AssignedClusters(clusters), cancellationToken)).Customers;
}
