namespace VaultGrid.Relay;

/// <summary>Who calls at the port of <see cref="LocalConsole"/>.</summary>
internal sealed class LocalConsoleDoor
{
    private const int ShortestToken = 32;

    private readonly (int Port, Caller Caller, ConsoleToken Token)? _open;

    /// <exception cref="RelayStartException">The settings or the token won't do.</exception>
    public LocalConsoleDoor(RelayOptions options)
    {
        if (options.LocalConsole is not { } console)
            return;
        if (console.Port == options.Port || console.Port == options.HealthPort)
            throw new RelayStartException($"{RelayOptions.Section}:LocalConsole:Port is another port than Port and HealthPort");
        if (!CertificateIdentity.Client(console.Client).Is(out var client, out _))
            throw new RelayStartException($"{RelayOptions.Section}:LocalConsole:Client is a client's name, such as desk");
        var token = IdentityFiles.Contents(console.TokenFile, File.ReadAllText).Trim();
        if (token.Length < ShortestToken || !token.All(char.IsAsciiLetterOrDigit))
            throw new RelayStartException(
                $"{console.TokenFile} is no token of {ShortestToken} or more letters and digits: 'openssl rand -hex 32' makes one"
            );
        _open = (console.Port, new Caller(client, Relay: null), new ConsoleToken(token));
    }

    public bool Serves(HttpContext http) => http.Connection.LocalPort == _open?.Port;

    public Outcome<Caller> Check(HttpRequest request) =>
        _open is { } open && open.Token.Admits(request)
            ? open.Caller
            : new Refusal(
                RefusalCode.CallerUnauthenticated,
                "open the console by its whole address, which ends in #token=…; 'vaultgrid grid up' prints it"
            );
}
