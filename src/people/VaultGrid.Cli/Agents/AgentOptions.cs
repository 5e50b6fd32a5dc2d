using System.Security.Cryptography;
using VaultGrid.Agent;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Agents;

/// <summary>The options that all front ends share.</summary>
internal sealed class AgentOptions : OptionGroup
{
    private static readonly TimeSpan LongestRefresh = TimeSpan.FromHours(1);

    private readonly Option<string[]> _offers = Inputs.Optional<string[]>(
        "--offer [NAME=]KEY",
        "Offer only this key, under NAME if one is given; may be given again [default: all keys that the client may use]"
    );
    private readonly Option<string?> _certificates = Inputs.Optional(
        "--certificates DIR",
        "PEM files, each with the certificate of a key and then those of its CAs"
    );
    private readonly Option<string?> _token = Inputs.Optional(
        "--token-file FILE",
        "The token that callers of TCP ports send, as a bearer token or as the password of basic authentication"
    );
    private readonly Option<string?> _tlsCertificate = Inputs.Optional(
        "--tls-cert FILE",
        "Serve all TCP ports with TLS, under this certificate and those of its CAs (PEM); needed off loopback"
    );
    private readonly Option<string?> _tlsKey = Inputs.Optional("--tls-key FILE", "The private key of --tls-cert (PEM)");
    private readonly Option<string?> _state = Inputs.Optional(
        "--state DIR",
        "Where requests that wait for approval are kept [default: ~/.local/state/vaultgrid/agent]"
    );
    private readonly Option<TimeSpan?> _refresh = Inputs.Span(
        "--refresh",
        "How often keys, certificates and revocation lists are read again [default: 30s]"
    );

    private static string DefaultState =>
        Path.Combine(
            Environment.GetEnvironmentVariable("XDG_STATE_HOME") is { Length: > 0 } home
                ? home
                : Path.Combine(
                    Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify),
                    ".local",
                    "state"
                ),
            "vaultgrid",
            "agent"
        );

    /// <summary>Opens a file that lets its reader call the agent, and warns if every user may.</summary>
    public static Stream OpenCredentials(Invocation run, string path)
    {
        var file = InputFile.Open(path);
        if (
            file is FileStream { SafeFileHandle: var handle }
            && !OperatingSystem.IsWindows()
            && File.GetUnixFileMode(handle).HasFlag(UnixFileMode.OtherRead)
        )
            run.Screen.Progress($"warning: every user of this machine may read {path}: 'chmod 600' it");
        return file;
    }

    public AgentSettings Settings(Invocation run)
    {
        if (run.Get(_certificates) is { } folder && !Directory.Exists(folder))
            throw CommandEndedException.Usage($"--certificates: there is no directory {folder}");
        if (run.Get(_refresh) > LongestRefresh)
            throw CommandEndedException.Usage("--refresh is at most 1h: revocation lists must reach the agent in time");
        var offers = (run.Get(_offers) ?? []).Select(OfferOf).ToList();
        if (
            offers.Where(offer => offer.Name is not null).GroupBy(offer => offer.Name).FirstOrDefault(same => same.Count() > 1) is { } twice
        )
            throw CommandEndedException.Usage($"--offer gives the name '{twice.Key}' twice");
        var settings = new AgentSettings
        {
            StateDirectory = run.Get(_state) ?? DefaultState,
            CertificatesDirectory = run.Get(_certificates),
            Offers = offers,
        };
        return settings with { RefreshEvery = run.Get(_refresh) ?? settings.RefreshEvery };
    }

    public AccessToken? Token(Invocation run)
    {
        if (run.Get(_token) is not { } path)
            return null;
        using var file = OpenCredentials(run, path);
        Span<byte> content = stackalloc byte[2 * AccessToken.LongestLength];
        var token = AccessToken.Of(content[..file.ReadAtLeast(content, content.Length, throwOnEndOfStream: false)]);
        CryptographicOperations.ZeroMemory(content);
        return token.Is(out var taken, out var refusal)
            ? taken
            : throw CommandEndedException.Usage($"{path}: {refusal.Detail}", "write one with '(umask 077; openssl rand -hex 32 > token)'");
    }

    public ServerCertificate? Tls(Invocation run) =>
        (run.Get(_tlsCertificate), run.Get(_tlsKey)) switch
        {
            (null, null) => null,
            ({ } certificate, { } key) => new ServerCertificate(certificate, key),
            _ => throw CommandEndedException.Usage("--tls-cert and --tls-key go together"),
        };

    private static KeyOffer OfferOf(string text)
    {
        var parts = text.Split('=', 2);
        if (!KeyReference.Parse(parts[^1]).Is(out var reference, out var refusal))
            throw CommandEndedException.Usage($"--offer: {refusal.Detail}");
        if (parts.Length == 2 && DomainId.TryParse(parts[0], out _))
            throw CommandEndedException.Usage($"--offer: the name '{parts[0]}' would pass for a Domain's id");
        return new KeyOffer(reference, parts.Length == 2 ? Inputs.KeyName(parts[0]) : null);
    }
}
