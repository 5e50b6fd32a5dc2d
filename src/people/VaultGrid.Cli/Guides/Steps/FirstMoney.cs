using System.Globalization;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The first day's last steps, after the backup's test: the accounts, a sweep and a payment.</summary>
internal sealed class FirstMoney(Turn turn, GridDescription grid, Joining joining, NewNodes nodes)
{
    // The deposit's customer, and the beginning of the payment's id.
    private const string Name = "first-day";
    private const string Swept = "swept";
    private const string Ordered = "ordered";

    private DescribedTrial Trial => grid.Wallet.Trial!;

    private string Account => Trial.Account.Name;

    private string AttemptNote => $"payment in {turn.Folder.Ceremony}";

    private int Attempt =>
        int.TryParse(turn.Home.Noted(Participant.Operator, AttemptNote), CultureInfo.InvariantCulture, out var noted) ? noted : 1;

    private string PaymentId => $"{Name}-{Attempt}";

    public IEnumerable<Step> Steps()
    {
        if (grid.Wallet.Accounts.Count > 0)
            yield return Finish.With(turn, "open the accounts", nodes, OpenAsync, mark: "accounts");
        if (grid.Wallet.Trial is null)
            yield break;

        var sweeper = grid.ClientKeys.Append(grid.OperatorKey).Single(client => client.Files == Trial.Sweeper);
        var admins = grid.AdminKeys.Select(admin => admin.Who).ToList();
        yield return Step.Of(sweeper.Who, "sweep the first deposit", () => turn.Folder.IsMarked(Swept, Name), () => SweepAsync(sweeper));
        yield return joining.Operator("order the first payment", () => turn.Folder.IsMarked(Ordered, Name), OrderAsync);
        yield return new Step("approve the first payment in your browser", admins, HasApprover, Step.AtOnce(StartApprover))
        {
            IsEnough = () => admins.Count(HasApprover) >= grid.Quorum,
            StaysOpen = true,
        };
        yield return Finish.With(turn, "see the first payment become final", nodes, AwaitPaymentAsync, mark: "paid");
    }

    private async Task OpenAsync()
    {
        await joining.ConnectAsync();
        foreach (var account in grid.Wallet.Accounts)
        {
            string[] key = ["--cluster", $"{grid.Clusters[0]}", "--key", $"{grid.Key}"];
            string[] path = account.Path is null ? [] : ["--path", $"{account.Path}"];
            var opened = await WalletAsync(["open", account.Name, "--chain", account.Chain.Name, .. key, .. path]);
            _ = await WalletAsync("watch", account.Name);
            (turn.Said.Json["opened"] ??= new System.Text.Json.Nodes.JsonArray()).AsArray().Add(opened.Json);
            turn.Said.Line($"account {account.Name} on {account.Chain.Name}: {opened.Json["address"]}");
        }

        if (grid.Wallet.Trial is not null)
            turn.Ask(await DepositAdviceAsync());
    }

    // Each who shows the address verifies it with their own pins. It is never read from the folder.
    private async Task<string> DepositAdviceAsync()
    {
        var address = (string)(await WalletAsync("address", Account, "--for", Name)).Json["address"]!;
        turn.Said.Json["depositAddress"] = address;
        return $"deposit {Trial.Amount} {Trial.Account.Chain.Settings.Assets()[0].Symbol}, and at least ten fees more, at {address}";
    }

    private async Task SweepAsync(KeyHolder sweeper)
    {
        joining.ConnectAs(sweeper);
        _ = await WalletAsync("collect", Account);
        var sweeps = await SweepsAsync();
        if (sweeps.FirstOrDefault(sweep => sweep.State == SweepStates.Final) is not { } final)
        {
            throw new StepWaitsException(
                sweeps is [var sweep, ..]
                    ? $"the sweep is in the state '{sweep.State}': {sweep.Detail ?? "it takes a final block"}"
                    : $"no deposit is final and worth its fee yet; unless that is under way, {await DepositAdviceAsync()}"
            );
        }

        turn.Result("swept", "swept", $"{final.Amount} {final.Asset}");
        turn.Ask($"keep sweeping, with 'vaultgrid wallet collect {Account} --follow' or the agent (docs/build/deposits.md)");
        turn.Folder.Mark(Swept, Name);
    }

    private async Task<IReadOnlyList<SweepStatus>> SweepsAsync() =>
        (await turn.Run.Grid.Wallet.ListSweepsAsync(Account, new PageQuery(), turn.Run.Cancellation).OrEnd()).Items;

    private async Task OrderAsync()
    {
        if (!(await SweepsAsync()).Any(sweep => sweep.State == SweepStates.Final))
        {
            turn.Folder.Mark(Swept, "no");
            throw new StepWaitsException("the folder says that a deposit was swept, and the grid shows none");
        }

        string[] order = ["--id", PaymentId, "--to", Trial.To, "--amount", Trial.Amount, "--purpose", "the first payment"];
        _ = await WalletAsync(["send", Account, .. order, "--unlisted", "--wait", PaymentFollowing.NoWait]);
        turn.Result("payment", "ordered", PaymentId);
        turn.Folder.Mark(Ordered, Name);
    }

    private bool HasApprover(Participant admin) => turn.Folder.IsMarked($"{admin.Stem}.approver", Name);

    private void StartApprover()
    {
        var me = grid.AdminKeys.Single(admin => admin.Who == turn.Me);
        joining.TakeOffice();
        joining.ConnectAs(me);
        var connection = turn.Run.Connection!;
        joining.WriteVariables(me, connection);

        string[] approver = ["approver", "--admin-cert", connection.ClientCertificate!, "--admin-key", connection.ClientKey!];
        turn.Ask($"{(turn.Stays ? "on later days, " : "")}open your console from that shell: vaultgrid {string.Join(' ', approver)}");
        turn.Ask($"approve the payment of {Trial.Amount} to {Trial.To} there");

        // Any port, since a rehearsal's administrators share a machine.
        string[] unattended = turn.PassphraseFile is { } file ? ["--admin-passphrase-file", file] : [];
        turn.Sequel = [.. approver, "--port", "0", .. unattended];
        turn.Folder.Mark($"{me.Who.Stem}.approver", Name);
    }

    private async Task AwaitPaymentAsync()
    {
        await joining.ConnectAsync();
        var found = await turn.Run.Grid.Wallet.GetPaymentAsync(Account, PaymentId, turn.Run.Cancellation);
        if (found.Refusal?.Code == RefusalCode.ResourceUnknown)
        {
            await OrderAsync();
            throw new StepWaitsException($"payment {PaymentId} needs its approvals");
        }

        var payment = found.OrEnd();
        var state = $"payment {PaymentId}: {WalletText.StateOf(payment)}";
        if (!PaymentStates.IsEnd(payment.State))
            throw new StepWaitsException(state);
        if (payment.State != PaymentStates.Final)
        {
            turn.Home.Note(Participant.Operator, AttemptNote, $"{Attempt + 1}");
            throw new CommandEndedException(ExitCode.Refused, RefusalCode.StateConflict.Name(), state, "run this again to order another");
        }

        turn.Result("paid", "paid", $"{payment.Amount} {payment.Asset} to {payment.To}");
    }

    private async Task<Report> WalletAsync(params string[] arguments)
    {
        try
        {
            return await turn.Run.CallAsync(["wallet", .. arguments]);
        }
        catch (CommandEndedException refused) when (turn.Stays && RefusalCodes.TryParse(refused.Code, out var code) && code.IsRetriable())
        {
            throw new StepWaitsException(refused.Message);
        }
    }
}
