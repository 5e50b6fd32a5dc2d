using System.Text.Json;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkTokenCommand()
    : LeafCommand(
        "token",
        "Get a device's registration token, or learn which proof or fee is missing",
        "vaultgrid dpk token pump.example.com --wallet 0x70997970C51812dc3A010C7d01b50e0d17dc79C8 --out pump.token"
    )
{
    private readonly Argument<string> _identity = DpkInputs.Identity();
    private readonly Option<string> _wallet = Inputs.Required(
        "--wallet ADDRESS",
        "The wallet of the device, or of its gateway, from 'dpk show'"
    );
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Also write the token to this file");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var registration = new DeviceRegistration(
            run.Id(_identity).ToString(),
            WrittenAddress.ReadEthereum(run.Get(_wallet)).OrUsage(_wallet).ToString()
        );
        var status = await run.Grid.RegisterDeviceAsync(registration, run.Cancellation).OrEnd();
        var report = new Report(JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.DeviceRegistrationStatus)!)
        {
            Exit = status.Refusal is null ? ExitCode.Done : ExitCode.Refused,
        }
            .Field("identity", status.Identity)
            .Field("state", status.State);
        if (status.Refusal is { } missing)
            report.Field(missing.Code, missing.Detail);
        if (status.Challenge is { } challenge)
            report
                .Field("challenge", challenge.Value)
                .Field("file", challenge.Url)
                .Field("TXT record", challenge.Record)
                .Line("publish the challenge in one of these places, then run this command again");
        if (status.Payment is { } payment)
            report
                .Field("chain", payment.Chain)
                .Field("to", payment.To)
                .Field("amount", payment.Amount)
                .Field("data", Hex.Encode(payment.Data.Span))
                .Line("send this from any wallet, then run this command again");
        if (status is not { Token: { } token, Expires: { } expires })
            return report;

        if (run.Get(_out) is { } path)
            new OutputFiles().Add(path, token + "\n").Write();
        return report.Field("token", token).Field("expires", UtcTime.Format(expires));
    }
}
