using VaultGrid.Cli.Files;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkInstallCommand()
    : LeafCommand(
        "install",
        "Make a device's keys and empty wallet",
        "vaultgrid dpk install --network network.json --identity pump.example.com"
    )
{
    private readonly Option<string> _device = DpkInputs.Device();
    private readonly Option<string> _network = DpkInputs.Network();
    private readonly Option<string?> _identity = Inputs.Optional(
        "--identity IDENTITY",
        "A domain name, IP address or UUID; a new UUID unless given"
    );
    private readonly Option<string?> _certificate = Inputs.Optional(
        "--certificate FILE",
        "List this certificate's key too, for 'verify certificate --dpk'"
    );
    private readonly Option<string?> _authorities = Inputs.Optional(
        "--authorities FILE",
        "The certificate's CA bundle: the identity is then the UUID of the certificate's holder"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var certificate = run.Get(_certificate) is { } path ? CertificateFile.Read(path) : null;
        var id =
            run.Get(_identity) is { } text ? DeviceId.Parse(text).OrUsage(_identity)
            : certificate is null ? null
            : DeviceId.OfHolder(
                certificate.Identity,
                CertificateFile
                    .ReadTrusted(run.Need(_authorities, "without --identity the UUID follows from the certificate and its root"), run.Now)
                    .Root
            );
        using var device = DeviceModule
            .Install(run.Get(_device), DpkInputs.ReadNetwork(run.Get(_network)), id, certificate?.Key)
            .OrUsage(_device);
        return Task.FromResult(
            DpkText
                .Fields(DpkText.Json(device))
                .Line($"next: get its token in the console, or with 'vaultgrid dpk token {device.Id} --wallet {device.Wallet}'")
        );
    }
}
