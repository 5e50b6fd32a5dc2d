using System.Text.Json.Nodes;
using VaultGrid.Crypto.Pkcs11;

namespace VaultGrid.Cli.Grids;

internal sealed class GridUseCommand()
    : LeafCommand(
        "use",
        "Remember a grid's address and your client identity for later commands; without options, show them",
        "vaultgrid grid use --grid https://grid.example:8443 --grid-authorities authorities.pem --client-cert ops.pem --client-key ops.key"
    )
{
    protected override Task<Report> RunAsync(Invocation run)
    {
        var settings = GridSettings.Of(run);
        if (run.Get(CommonOptions.Grid) is { } addresses)
            _ = GridDoor.SitesOf(addresses);
        var token = Pkcs11Uri.IsMeant(settings.ClientKey) ? Pkcs11Uri.Parse(settings.ClientKey!).OrEnd() : null;
        if (token?.PinFile is { } pin && !File.Exists(pin))
            throw CommandEndedException.Usage("the file that pin-source names is not there");
        var key = token?.ToString() ?? settings.ClientKey;
        foreach (
            var file in new[]
            {
                settings.Authorities,
                settings.Pins,
                settings.ClientCertificate,
                token?.ModulePath ?? settings.ClientKey,
                settings.PassphraseFile,
            }.OfType<string>()
        )
        {
            if (!File.Exists(file))
                throw CommandEndedException.Usage($"there is no file {file}");
        }

        if (CommonOptions.Identity.Any(option => run.Get(option) is not null))
            settings.Save();
        return Task.FromResult(new Report(
                new JsonObject
                {
                    ["context"] = GridSettings.ContextPath,
                    ["grid"] = settings.Address,
                    ["authorities"] = settings.Authorities,
                    ["clientCertificate"] = settings.ClientCertificate,
                    ["clientKey"] = key,
                    ["passphraseFile"] = settings.PassphraseFile,
                    ["pins"] = settings.Pins,
                }
            ).Field("context file", GridSettings.ContextPath).Field("grid", settings.Address).Field("authorities", settings.Authorities).Field("client cert", settings.ClientCertificate).Field("client key", key).Field("passphrase file", settings.PassphraseFile).Field("pins", settings.Pins));
    }
}
