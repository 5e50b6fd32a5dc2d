namespace VaultGrid.Enclave;

/// <summary>Opens the adapter that the command line chose.</summary>
internal static class AdapterComposition
{
    /// <summary>The adapter, or why it can't be had: <c>store.sealed</c>.</summary>
    public static Outcome<IVaultAdapter> Open(EnclaveOptions options, StoreDirectory directory) =>
        options.Adapter switch
        {
            AdapterKind.Software => Software(options),
            AdapterKind.Pkcs11 => Token(options, directory),
            AdapterKind.Tpm => Tpm(options),
            AdapterKind.Tee => Tee(options),
            _ => throw new ArgumentOutOfRangeException(nameof(options), options.Adapter, "Not an adapter."),
        };

    /// <summary>What remembers the store's version; null for nothing.</summary>
    public static IVersionGuard? Guard(IVaultAdapter adapter, StoreDirectory directory, EnclaveOptions options) =>
        adapter is TpmAdapter tpm ? new TpmVersionGuard(tpm, directory.StorePath)
        : options.VersionGuard is { } path ? new FileVersionGuard(path)
        : null;

    private static Outcome<IVaultAdapter> Token(EnclaveOptions options, StoreDirectory directory) =>
        Pkcs11Adapter
            .Open(options.Pkcs11Module!, options.Pkcs11Token!, options.Pkcs11PinFile!, Path.GetDirectoryName(directory.StorePath)!)
            .Is(out var adapter, out var refusal)
            ? adapter
            : refusal;

    private static Outcome<IVaultAdapter> Tpm(EnclaveOptions options) =>
        TpmAdapter
            .Open(options.TpmTcti!, options.TpmPcrs!.Value, options.TpmNvIndex ?? TpmCounter.Usual)
            .Then(opened =>
                options.TpmEvidence switch
                {
                    TpmEvidence.Tsm => opened.WithEvidence(_ => TsmDevice.Open(options.TeePlaces)),
                    TpmEvidence.Azure => opened.WithEvidence(tpm => new AzureDevice(tpm)),
                    _ => opened,
                }
            )
            .Is(out var adapter, out var refusal)
            ? adapter
            : refusal;

    private static Outcome<IVaultAdapter> Tee(EnclaveOptions options) =>
        TeeAdapter.Open(options.TeePlaces, options.IsEphemeral).Is(out var adapter, out var refusal) ? adapter : refusal;

    private static Outcome<IVaultAdapter> Software(EnclaveOptions options)
    {
        var cost = options.UnsafeFastPassphrase ? Argon2idCost.UnsafeFast : Argon2idCost.Default;
        Refusal? refusal;
        if (options.SealingKeyFile is { } file)
            return KeyFileSecret.Read(file).Is(out var key, out refusal) ? new SoftwareAdapter(key) : refusal;
        return PassphraseSecret.Read(options.PassphraseFile!, cost).Is(out var passphrase, out refusal)
            ? new SoftwareAdapter(passphrase)
            : refusal;
    }
}
