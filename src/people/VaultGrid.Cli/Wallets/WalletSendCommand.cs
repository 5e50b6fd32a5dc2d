using System.Security.Cryptography;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletSendCommand : LeafCommand
{
    private readonly Argument<string?> _account = Inputs.Argument<string?>(
        "ACCOUNT",
        "Name of the account; may be left out where you see only one",
        ArgumentArity.ZeroOrOne
    );
    private readonly Option<string> _to = Inputs.Required("--to PAYEE", "Who is paid: a name of the address book, or a whole address");
    private readonly Option<string> _amount = Inputs.Required("--amount AMOUNT", "How much, in whole units such as 1.5");
    private readonly Option<string?> _asset = Inputs.Optional("--asset SYMBOL", "A token's symbol or contract [default: the chain's coin]");
    private readonly Option<string?> _data = Inputs.Optional("--data HEX", "Call data for the contract at --to");
    private readonly Option<string?> _id = Inputs.Optional(
        "--id ID",
        "Your name for the payment; the same id is never paid twice [default: a new id]"
    );
    private readonly Option<string?> _purpose = Inputs.Optional(
        "--purpose TEXT",
        "What the payment is for; approvers and the statement show this text"
    );
    private readonly Option<string?> _ceiling = Inputs.Optional(
        "--fee-ceiling AMOUNT",
        "Most that the chain may take, speeding up included, in the chain's coin [default: four times the fee]"
    );
    private readonly Option<bool> _raiseFees = Inputs.Flag(
        "--raise-fees",
        "Have the wallet speed the payment up by itself while it offers too little, below the fee ceiling"
    );
    private readonly GapOption _gaps = new();
    private readonly Option<bool> _keepPlace = Inputs.Flag(
        "--keep-place",
        "Take a nonce now, so that own calls wait behind this payment; needed for approvers and enclaves on 0.3.0"
    );
    private readonly Option<TimeSpan?> _expires = Inputs.Span(
        "--expires",
        "When the payment is dropped unless it is signed, at most 7d [default: 24h, and as long as rules have a signature wait]"
    );
    private readonly Option<bool> _unlisted = Inputs.Flag(
        "--unlisted",
        "Pay an address that the address book lacks, where the key's rules allow that"
    );
    private readonly Option<bool> _dryRun = Inputs.Flag("--dry-run", "Build and explain the payment, and order nothing");
    private readonly PaymentFollowing _following = new(PaymentStates.Final);
    private readonly bool _sweeps;

    public WalletSendCommand(string name, string description, string example, bool sweeps)
        : base(name, description, example)
    {
        _sweeps = sweeps;
        if (sweeps)
            Omit(_amount, _data);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var order = OrderOf(run);
        var account = run.Get(_account) ?? await OnlyAccountAsync(run);
        if (!_following.OutputExists(run) || !await IsOrderedAsync(run, account, order.Id))
            _following.Check(run);
        if (run.Get(_dryRun))
            return WalletText.Report(await PreviewAsync(run, account, order).OrEnd());

        // Said before the grid is asked: its answer may be what gets lost.
        if (run.Get(_id) is null)
            run.Screen.Progress($"to repeat this command without paying twice, add --id {order.Id}");
        var ordered = _following.IsOwnCall(run)
            ? run.Orders.VerifyAsync(
                account,
                order with
                {
                    CallerSigns = true,
                },
                await _following.PayByOwnCallAsync(run, account, order),
                run.Cancellation
            )
            : run.Orders.SendAsync(account, order, run.Cancellation);
        return await _following.WatchAsync(run, await ordered.OrEnd(), PaymentStates.Final);
    }

    private async Task<Outcome<PaymentStatus>> PreviewAsync(Invocation run, string account, PaymentOrder order)
    {
        if (!_following.IsOwnCall(run))
        {
            var built = await run.Grid.Wallet.PreviewAsync(account, order, run.Cancellation).OrEnd();
            return built.ExpectedRefusal() is { } shortage ? shortage : built;
        }

        var payer = await OwnCallPayer.OpenAsync(run.Grid, run.Identity, account, run.Cancellation).OrEnd();
        return await payer.PreviewAsync(order, run.Cancellation);
    }

    private static async Task<string> OnlyAccountAsync(Invocation run) =>
        (await run.Grid.Wallet.ListAccountsAsync(new PageQuery { Limit = 2 }, run.Cancellation).OrEnd()).Items is [var only]
            ? only.Name
            : throw CommandEndedException.Usage(
                "name the account that pays",
                "'vaultgrid wallet list' shows the accounts, 'vaultgrid wallet open' opens one"
            );

    private static async Task<bool> IsOrderedAsync(Invocation run, string account, string id) =>
        await run.Grid.Wallet.GetPaymentAsync(account, id, run.Cancellation) switch
        {
            { Refusal: null } found => found.Value.IdIsFree is not true,
            { Refusal.Code: RefusalCode.ResourceUnknown } => false,
            { Refusal: var refusal } => throw CommandEndedException.Refused(refusal),
        };

    private PaymentOrder OrderOf(Invocation run)
    {
        var order = new PaymentOrder
        {
            Id = run.Get(_id) ?? $"pay-{RandomNumberGenerator.GetHexString(16, lowercase: true)}",
            To = run.Get(_to),
            Amount = _sweeps ? PaymentOrder.All : run.Get(_amount),
            Asset = run.Get(_asset),
            Purpose = run.Get(_purpose),
            FeeCeiling = run.Get(_ceiling),
            RaiseFees = run.Get(_raiseFees) ? true : null,
            FillGaps = _gaps.FillGaps(run),
            GivesWay = !run.Get(_keepPlace) && _gaps.FillGaps(run),
            Expires = run.Now + run.Get(_expires),
            Unlisted = run.Get(_unlisted),
        };
        if (_sweeps || run.Get(_data) is not { } hex)
            return order;
        return Hex.TryDecode(PastedText.Trim(hex).ToLowerInvariant(), out var data)
            ? order with
            {
                Data = data,
            }
            : throw CommandEndedException.Usage("--data is 0x and pairs of hex digits");
    }
}
