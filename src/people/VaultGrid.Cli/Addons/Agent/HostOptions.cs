using System.Security.Cryptography;
using VaultGrid.Agent;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Agents;

/// <summary>Who may call an agent, and where it keeps its state.</summary>
/// <param name="name">The name of its usual state directory.</param>
internal sealed class HostOptions(string name) : OptionGroup
{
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
        $"Where unsettled calls, and the key pairs that names mean, are kept [default: ~/.local/state/vaultgrid/{name}]"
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

    public string State(Invocation run) => run.Get(_state) ?? StateHome.Of(name);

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
}
