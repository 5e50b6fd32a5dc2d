using System.Text.Json;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>Stops a payment. It waits for nothing: in a freeze no cancellation is signed.</summary>
internal sealed class WalletStopCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = WalletCommands.Payment();
    private readonly AdminKeyOptions _admin = new();

    public WalletStopCommand()
        : base(
            "stop",
            "Have the wallet never send a payment, and cancel it; one administrator of its key is enough",
            "vaultgrid wallet stop treasury invoice-17 --admin-cert admin-1.pem --admin-key admin-1.key"
        ) => Omit(_admin.Signature, _admin.Signer);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        using var sitting = new Sitting(run, _admin);
        run.CallsAsAdmin = !run.IsGiven(CommonOptions.ClientCertificate);
        var payment = await OpenPayments.StopAsync(run, run.Get(_account), run.Get(_id));
        var report = new Report(JsonSerializer.SerializeToNode(payment, VaultGridJson.Answers.PaymentStatus)!.AsObject())
            .Line($"payment {payment.Id} is stopped")
            .Field("state", payment.Detail is { } detail ? $"{payment.State}: {detail}" : payment.State);
        if (payment.Hash is null)
            return report;
        if (payment.RequestId is { } request && payment.Reason?.Kind == ReasonKind.ApprovalsMissing)
            report.Line($"its cancellation needs approvals: 'vaultgrid approve {request}'");
        if (payment.State == PaymentStates.Unknown)
            return report.Line("it may have been paid: look for its hashes in an explorer before 'vaultgrid wallet cancel --give-up'");
        var risk =
            payment.State == PaymentStates.Signed
                ? "whoever has its signed transaction can still send it"
                : "blockchain nodes have it already, so a block may take it first";
        return report.Line($"{risk}: don't refund or pay again before it is 'cancelled'");
    }
}
