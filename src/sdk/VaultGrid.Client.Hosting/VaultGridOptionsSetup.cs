using Microsoft.Extensions.Configuration;
using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Hosting;

/// <summary>Binds and validates the options.</summary>
internal sealed class VaultGridOptionsSetup(IConfiguration? configuration = null, IDirectTransports? direct = null)
    : IConfigureOptions<VaultGridOptions>,
        IValidateOptions<VaultGridOptions>
{
    private const string GridVariable = "VAULTGRID_GRID";
    private const string AuthoritiesVariable = "VAULTGRID_AUTHORITIES";
    private const string CertificateVariable = "VAULTGRID_CLIENT_CERT";
    private const string KeyVariable = "VAULTGRID_CLIENT_KEY";

    // What notices and learned lists call a grid that is reached without a relay.
    private const string DirectAddress = "https://silos";

    public void Configure(VaultGridOptions options)
    {
        if (configuration is not null)
            Bind(options, configuration);
        if (direct is not null)
            options.Address = DirectAddress;
    }

    public ValidateOptionsResult Validate(string? name, VaultGridOptions options)
    {
        string?[] faults =
        [
            Missing(options.Address, nameof(options.Address), GridVariable) ?? ClientFault(options),
            Missing(options.AuthoritiesFile, nameof(options.AuthoritiesFile), AuthoritiesVariable),
            Missing(options.CertificateFile, nameof(options.CertificateFile), CertificateVariable),
            Missing(options.KeyFile, nameof(options.KeyFile), KeyVariable),
            options.AllowUnverified ? null : Missing(options.PinsFile, nameof(options.PinsFile), GridPins.Variable),
            options.RefreshEvery >= TimeSpan.FromMilliseconds(1) && options.RefreshEvery <= TimeSpan.FromDays(1)
                ? null
                : $"{VaultGridOptions.Section}:{nameof(options.RefreshEvery)} is more than nothing and at most a day",
        ];
        return faults.Any(fault => fault is not null) ? ValidateOptionsResult.Fail(faults.OfType<string>()) : ValidateOptionsResult.Success;
    }

    private static void Bind(VaultGridOptions options, IConfiguration configuration)
    {
        // A misspelt setting would otherwise be left out in silence.
        configuration.GetSection(VaultGridOptions.Section).Bind(options, binder => binder.ErrorOnUnknownConfiguration = true);
        options.Address ??= configuration[GridVariable];
        options.AuthoritiesFile ??= configuration[AuthoritiesVariable];
        options.PinsFile ??= configuration[GridPins.Variable];
        options.CertificateFile ??= configuration[CertificateVariable];
        options.KeyFile ??= configuration[KeyVariable];
        options.PassphraseFile ??= configuration["VAULTGRID_PASSPHRASE_FILE"];
    }

    private static string? Missing(string? value, string setting, string variable) =>
        string.IsNullOrEmpty(value) ? $"set {VaultGridOptions.Section}:{setting} or {variable}" : null;

    private static string? ClientFault(VaultGridOptions options)
    {
        if (!options.ForClient().Is(out var client, out var unfit))
            return $"{VaultGridOptions.Section}:{nameof(options.Address)}: {unfit.Detail}";
        return client.Check() is { } refusal ? $"{VaultGridOptions.Section}: {refusal.Detail}" : null;
    }
}
