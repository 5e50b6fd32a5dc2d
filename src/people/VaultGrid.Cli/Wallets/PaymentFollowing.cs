using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>What every command does with a payment that is under way: signs it or writes it out for those who do, and waits.</summary>
internal sealed class PaymentFollowing(string wait) : OptionGroup
{
    public const string NoWait = "none";

    private readonly Option<string> _wait = Inputs
        .Optional("--wait STATE", "Until when to wait: none, sent, included or final", wait)
        .Among(NoWait, PaymentStates.Sent, PaymentStates.Included, PaymentStates.Final);

    private readonly Option<TimeSpan?> _waitFor = Inputs.Span(
        "--wait-for",
        "Stop waiting after this long; the payment goes on [default: no limit]"
    );
    private readonly Option<string?> _out = Inputs.Optional(
        "--out FILE",
        "Where the request to approve goes, or the transaction that your own key signs"
    );
    private readonly Option<bool> _ownCall = Inputs.Flag(
        "--own-call",
        "Sign by a call of your own instead of approvals, where the key's rules have a permit for your certificate"
    );

    public IEnumerable<Option> Waiting => [_wait, _waitFor];

    public bool IsOwnCall(Invocation run) => run.Get(_ownCall);

    public bool OutputExists(Invocation run) => File.Exists(run.Get(_out));

    /// <summary>To be called before anything is ordered.</summary>
    public void Check(Invocation run)
    {
        if (run.Get(_out) is { } path)
            _ = OutputFiles.Check(path);
    }

    /// <summary>Pays, and repeats the order for as long as it is to wait: only that signs a payment once it is cleared.</summary>
    public async Task<PaymentStatus> PayByOwnCallAsync(Invocation run, string account, PaymentOrder order)
    {
        // Only the key's policy says whom a name means.
        var isNamed = ChainFamilies.All.All(family => family.ReadAddress(order.To).Refusal is not null);
        var opening =
            isNamed && run.Verifier is { } verifier
                ? OwnCallPayer.OpenAsync(run.Grid, run.Identity, account, verifier, run.Cancellation)
                : OwnCallPayer.OpenAsync(run.Grid, run.Identity, account, run.Cancellation);
        var payer = await opening.OrEnd();
        var (end, isTold) = (run.Now + run.Get(_waitFor), false);
        while (true)
        {
            var payment = await payer.PayAsync(order, run.Cancellation).OrEnd();
            if (payment is not { State: PaymentStates.Unsigned, RequestId: null, Screening: not null } || run.Get(_wait) == NoWait)
                return payment;
            if (run.Now > end)
                throw new CommandEndedException(
                    ExitCode.Refused,
                    RefusalCode.ScreeningWaits.Name(),
                    $"payment {payment.Id} {payment.Detail}",
                    $"repeat this command with --id {payment.Id}"
                );
            if (!isTold)
                run.Screen.Progress(WalletText.StateOf(payment));
            isTold = true;
        }
    }

    /// <summary>Follows a payment that was ordered earlier. What is written out must do what the grid shows of the payment.</summary>
    public async Task<Report> FollowAsync(Invocation run, PaymentStatus payment, params string[] hoped) =>
        await FollowAsync(
            run,
            run.Get(_out) is null ? new(payment) : await run.Orders.VerifyAsync(payment, run.Cancellation).OrEnd(),
            hoped
        );

    /// <summary>An own call signs what the payment waits for, on the grid's word for what the order was.</summary>
    public async Task<Report> FollowAsync(Invocation run, VerifiedOrder<PaymentStatus> ordered, params string[] hoped)
    {
        if (IsOwnCall(run) && ordered.Status is { Unsigned: not null } payment)
        {
            var payer = await OwnCallPayer.OpenAsync(run.Grid, run.Identity, payment.Account, run.Cancellation).OrEnd();
            var signed = await payer.SignAsync(payment, run.Cancellation).OrEnd();
            ordered = await run.Orders.VerifyAsync(signed, run.Cancellation).OrEnd();
        }

        return await WatchAsync(run, ordered, hoped);
    }

    /// <summary>Follows a payment and signs nothing. The command fails where it ends in none of the hoped-for states.</summary>
    public async Task<Report> WatchAsync(Invocation run, VerifiedOrder<PaymentStatus> ordered, params string[] hoped)
    {
        var payment = ordered.Status;
        await RequestHandout.GiveAsync(run, ordered, run.Get(_out));
        if (payment.Unsigned is not null)
            HandOut(run, payment);

        // Whoever has to sign it themselves would wait for themselves.
        var waits = run.Get(_wait) != NoWait && (run.IsGiven(_wait) || payment is not { Unsigned: not null, RequestId: null });
        if (waits && !PaymentStates.IsEnd(payment.State))
            payment = await WaitAsync(run, payment);
        var isOver = PaymentStates.IsEnd(payment.State) || payment.State == PaymentStates.Unknown;
        return WalletText.Report(
            payment,
            isOver && !hoped.Contains(payment.State) && (waits || wait != NoWait) ? ExitCode.Refused : ExitCode.Done
        );
    }

    private static bool IsApprovedAndWaits(PaymentStatus payment) =>
        payment
            is { State: PaymentStates.Unsigned, Reason: { Kind: ReasonKind.EarlierPayment or ReasonKind.Delay } or { Total: not null } };

    private void HandOut(Invocation run, PaymentStatus payment)
    {
        if (run.Get(_out) is not { } path)
        {
            if (IsApprovedAndWaits(payment))
                return;
            var again = $"vaultgrid wallet status {payment.Account} {payment.Id} --out FILE";
            run.Screen.Progress(
                payment.RequestId is { } filed
                    ? $"administrators approve request {filed} in the console, or as a file: {again}"
                    : $"for the transaction to sign: {again}"
            );
        }
        else if (payment.RequestId is null)
        {
            TransactionFiles.Write(path, payment);
            run.Screen.Progress($"sign {path}, then run: vaultgrid wallet submit {payment.Account} {payment.Id} FILE");
        }
    }

    private async Task<PaymentStatus> WaitAsync(Invocation run, PaymentStatus payment)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(run.Cancellation);
        if (run.Get(_waitFor) is { } limit)
            patience.CancelAfter(TimeSpan.FromMilliseconds(Math.Min(limit.TotalMilliseconds, int.MaxValue)));
        var progress = new Lines(run.Screen);
        if (payment.State == PaymentStates.Unsigned)
        {
            foreach (
                var line in payment
                    .Effects.Append($"fee: {WalletText.FeeOf(payment)}")
                    .Concat(payment.Warnings.Select(warning => $"warning: {warning}"))
            )
                run.Screen.Progress(line);
        }

        progress.Report(payment);
        try
        {
            return await run.Grid.Wallet.WaitAsync(payment, run.Get(_wait), progress, patience.Token).OrEnd();
        }
        catch (OperationCanceledException) when (patience.IsCancellationRequested)
        {
            throw new CommandEndedException(
                ExitCode.Refused,
                "cancelled",
                $"stopped waiting; payment {payment.Id} goes on",
                $"don't order it under another id: 'vaultgrid wallet status {payment.Account} {payment.Id}' shows it, 'wallet cancel' ends it"
            );
        }
    }

    private sealed class Lines(Screen screen) : IProgress<PaymentStatus>
    {
        public void Report(PaymentStatus value) => screen.Progress(WalletText.StateOf(value));
    }
}
