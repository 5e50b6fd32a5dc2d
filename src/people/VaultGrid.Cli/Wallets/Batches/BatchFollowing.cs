using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>What commands do with a batch that is under way: write its request out for those who approve, and wait.</summary>
internal sealed class BatchFollowing(string wait) : OptionGroup
{
    private readonly Option<string> _wait = Inputs
        .Optional("--wait STATE", "Until when to wait, for every payout: none, sent, included or final", wait)
        .Among(PaymentFollowing.NoWait, PaymentStates.Sent, PaymentStates.Included, PaymentStates.Final);

    private readonly Option<TimeSpan?> _waitFor = Inputs.Span(
        "--wait-for",
        "Stop waiting after this long; the batch goes on [default: no limit]"
    );
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the request to approve goes");

    /// <summary>Ends a command whose batch may go on without it.</summary>
    public static CommandEndedException Stopped(string account, string batch, string detail) =>
        new(
            ExitCode.Refused,
            "cancelled",
            detail,
            $"don't order it under another id: 'vaultgrid wallet batch status {account} {batch}' shows it"
        );

    /// <summary>To be called before a batch is ordered. The file may exist where the order is a repetition.</summary>
    public async Task CheckAsync(Invocation run, string account, string batch)
    {
        if (run.Get(_out) is not { } path)
            return;
        if (!File.Exists(path) || (await run.Grid.Wallet.GetBatchAsync(account, batch, run.Cancellation)).Refusal is not null)
            _ = OutputFiles.Check(path);
    }

    /// <summary>Follows an earlier batch. A request that is written out must pay what the grid shows of that batch.</summary>
    public async Task<Report> FollowAsync(Invocation run, BatchStatus batch) =>
        await WatchAsync(run, run.Get(_out) is null ? new(batch) : await run.Orders.VerifyAsync(batch, run.Cancellation).OrEnd());

    /// <summary>Follows a batch. A command that waits fails where a payout ends unpaid or is unknown.</summary>
    public async Task<Report> WatchAsync(Invocation run, VerifiedOrder<BatchStatus> ordered)
    {
        var batch = ordered.Status;
        await RequestHandout.GiveAsync(run, ordered, run.Get(_out));
        if (batch.State == BatchStates.Unsigned && run.Get(_out) is null)
            run.Screen.Progress(
                $"administrators approve request {batch.RequestId} in the console, or as a file: "
                    + $"vaultgrid wallet batch status {batch.Account} {batch.Id} --out FILE"
            );
        if (run.Get(_wait) == PaymentFollowing.NoWait)
            return BatchText.Report(batch);

        batch = await WaitAsync(run, batch);
        var isPaid = batch.Payouts.All(payout => payout.State is PaymentStates.Sent or PaymentStates.Included or PaymentStates.Final);
        return BatchText.Report(batch, isPaid ? ExitCode.Done : ExitCode.Refused);
    }

    private async Task<BatchStatus> WaitAsync(Invocation run, BatchStatus batch)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(run.Cancellation);
        if (run.Get(_waitFor) is { } limit)
            timeout.CancelAfter(TimeSpan.FromMilliseconds(Math.Min(limit.TotalMilliseconds, int.MaxValue)));
        try
        {
            return await run.Grid.Wallet.WaitAsync(batch, run.Get(_wait), new Lines(run.Screen), timeout.Token).OrEnd();
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw Stopped(batch.Account, batch.Id, $"stopped waiting; batch {batch.Id} goes on");
        }
    }

    private sealed class Lines(Screen screen) : IProgress<BatchStatus>
    {
        public void Report(BatchStatus value) => screen.Progress(BatchText.StateOf(value));
    }
}
