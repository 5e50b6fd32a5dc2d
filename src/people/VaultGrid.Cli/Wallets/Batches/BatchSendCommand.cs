using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class BatchSendCommand()
    : LeafCommand(
        "send",
        "Pay the rows of a CSV file: files a single request for all, waits for approvals and until they are final",
        "vaultgrid wallet batch send treasury payouts.csv --id payroll-03"
    )
{
    private const string Point = "point",
        Comma = "comma";

    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _file = Inputs.Argument("FILE", "CSV with the columns to and amount; optionally id, asset, purpose");
    private readonly Option<string> _id = Inputs.Required("--id ID", "Your name for the batch; the same id is never paid twice");
    private readonly Option<string?> _asset = Inputs.Optional(
        "--asset SYMBOL",
        "The asset of rows that name none [default: the chain's coin]"
    );
    private readonly Option<string> _decimal = Inputs
        .Optional<string>("--decimal MARK", "The file's decimal mark, point or comma [default: what the amounts show]")
        .Among(Point, Comma);
    private readonly Option<string[]> _ignored = Inputs.Repeated(
        "--ignore-column NAME",
        "A column of the file that says nothing about what is paid; once for each"
    );
    private readonly Option<string?> _purpose = Inputs.Optional("--purpose TEXT", "What the batch is for; approvers see this text");
    private readonly Option<string?> _ceiling = Inputs.Optional(
        "--fee-ceiling AMOUNT",
        "Most that the chain may take for each transaction, speeding up included [default: four times the fee]"
    );
    private readonly Option<TimeSpan?> _expires = Inputs.Span(
        "--expires",
        "When payouts are dropped unless they are signed, at most 7d [default: 24h, and as long as rules have a signature wait]"
    );
    private readonly Option<bool> _unlisted = Inputs.Flag(
        "--unlisted",
        "Pay addresses that the address book lacks, where the key's rules allow that"
    );
    private readonly Option<bool> _raiseFees = Inputs.Flag(
        "--raise-fees",
        "Speed up transactions that offer too little, up to their fee ceilings"
    );
    private readonly GapOption _gaps = new();
    private readonly Option<bool> _dryRun = Inputs.Flag("--dry-run", "Build and check the batch, and order nothing");
    private readonly BatchFollowing _following = new(PaymentStates.Final);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (account, file, id) = (run.Get(_account), run.Get(_file), run.Get(_id));
        char? mark = run.IsGiven(_decimal) ? (run.Get(_decimal) == Point ? '.' : ',') : null;
        var sheet = PayoutSheet.Of(InputFile.Bytes(file), id, run.Get(_asset), mark, run.Get(_ignored)).OrEnd(file);
        var order = new BatchOrder
        {
            Id = id,
            Payouts = [.. sheet.Payouts.Select(one => one.Payout)],
            Purpose = run.Get(_purpose),
            FeeCeiling = run.Get(_ceiling),
            Expires = run.Now + run.Get(_expires),
            Unlisted = run.Get(_unlisted),
            RaiseFees = run.Get(_raiseFees),
            FillGaps = _gaps.FillGaps(run),
        };
        if (run.Get(_dryRun))
            return BatchText.Report(Taken(await run.Grid.Wallet.PreviewBatchAsync(account, order, run.Cancellation)), isPreview: true);

        await _following.CheckAsync(run, account, id);
        try
        {
            return await _following.WatchAsync(run, Taken(await run.Orders.SendBatchAsync(account, order, run.Cancellation)));
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            throw BatchFollowing.Stopped(account, id, $"stopped; batch {id} may have been ordered, and then goes on");
        }

        T Taken<T>(Outcome<T> answer)
            where T : notnull =>
            answer.Is(out var batch, out var refusal) ? batch : throw CommandEndedException.Refused(sheet.Located(refusal));
    }
}
