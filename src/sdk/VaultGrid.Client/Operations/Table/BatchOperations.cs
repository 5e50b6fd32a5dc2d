using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/wallet/accounts/{account}/batches</c></summary>
internal static class BatchOperations
{
    // The wallet files a request and executes it in the caller's name.
    private const Right Pay = Right.File | Right.Execute;

    public static readonly OperationGroup Group = new("batches");

    public static readonly Operation<(string Account, BatchOrder Body), BatchStatus> PreviewBatch = new(Group)
    {
        Summary = "Builds and checks a batch of payouts, and keeps nothing.",
        Route = IdempotentPost("/wallet/accounts/{account}/batch-preview", Ids.Account.And(Body<BatchOrder>())),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.PreviewBatchAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<(string Account, BatchOrder Body), BatchStatus> SendBatch = new(Group)
    {
        Summary = "Orders up to 1,000 payouts, which go on by themselves once their one request is approved. Each id is paid once.",
        Route = IdempotentPost("/wallet/accounts/{account}/batches", Ids.Account.And(Body<BatchOrder>())),
        Needs = call => new OnAccount(Pay, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.SendBatchAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<(string Account, string Batch), BatchStatus> GetBatch = new(Group)
    {
        Summary = "One batch, with the state of each payout.",
        Route = Get("/wallet/accounts/{account}/batches/{batch}", Ids.Account.And(Ids.Own("batch"))),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.GetBatchAsync(call.Account, call.Batch, cancel),
    };

    public static readonly Operation<(string Account, string Batch, ReplacementOrder Body), BatchStatus> CancelBatch = new(Group)
    {
        Summary = "Cancels each payout of a batch that is in no block.",
        Route = IdempotentPost(
            "/wallet/accounts/{account}/batches/{batch}/cancel",
            Ids.Account.And(Ids.Own("batch"), Body<ReplacementOrder>())
        ),
        Needs = call => new OnAccount(Pay, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.CancelBatchAsync(call.Account, call.Batch, call.Body, cancel),
    };
}
