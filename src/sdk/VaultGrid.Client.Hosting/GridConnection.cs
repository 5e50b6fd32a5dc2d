using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Hosting;

/// <summary>A host's one client, with the identity, authorities and pins of its options.</summary>
internal sealed class GridConnection : IDisposable
{
    private readonly VaultGridClient _client;

    /// <exception cref="OptionsValidationException">A file can't be read, or the files don't fit each other.</exception>
    public GridConnection(
        IOptions<VaultGridOptions> configured,
        TimeProvider time,
        ILogger<VaultGridClient> logger,
        IDirectTransports? direct = null
    )
    {
        var options = configured.Value;
        var pins = string.IsNullOrEmpty(options.PinsFile) ? null : Opened(GridPins.Open(options.PinsFile));
        var hint = $"set {VaultGridOptions.Section}:{nameof(options.PassphraseFile)}";
        Authorities = Opened(KnownAuthorities.FromFile(options.AuthoritiesFile!, time.GetUtcNow()));
        Identity = Opened(new ClientFiles(options.CertificateFile!, options.KeyFile!, options.PassphraseFile, hint).Follow(time));
        var reach = Opened(options.ForClient()) with { OnNotice = notice => Log.Notice(logger, notice) };
        _client = direct is null
            ? Opened(VaultGridClient.Create(reach, Identity, Authorities, time))
            : VaultGridClient.Over(reach, direct, Identity, Authorities, time);

        IOperationTransport transport = new LoggingTransport(_client.Transport, time, logger);
        Unverified = new VaultGridClient(transport);
        Keys = pins is null
            ? new KeyDirectory(Unverified, Identity, Authorities, time)
            : new KeyDirectory(Unverified, Identity, Authorities, time, pins);
        Grid = new VaultGridClient(new VerifyingTransport(transport, Unverified, Keys.Verifier, Identity, NotVerified));

        void NotVerified(string operation, Refusal refusal) => Log.NotVerified(logger, operation, refusal);
    }

    public KnownAuthorities Authorities { get; }

    public TlsIdentity Identity { get; }

    public KeyDirectory Keys { get; }

    /// <summary>The grid, with its orders verified, and its addresses too where there are pins.</summary>
    public IVaultGrid Grid { get; }

    /// <summary>The grid's word, for those who verify it themselves.</summary>
    public IVaultGrid Unverified { get; }

    /// <inheritdoc cref="VaultGridClient.RefreshAsync"/>
    public Task RefreshAsync(CancellationToken cancellationToken) => _client.RefreshAsync(cancellationToken);

    public void Dispose()
    {
        _client.Dispose();
        Identity.Dispose();
    }

    private static T Opened<T>(Outcome<T> outcome)
        where T : notnull =>
        outcome.Is(out var value, out var refusal)
            ? value
            : throw new OptionsValidationException(
                Options.DefaultName,
                typeof(VaultGridOptions),
                [$"{VaultGridOptions.Section}: {refusal.Detail}"]
            );
}
