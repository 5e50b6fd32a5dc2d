namespace VaultGrid.Node;

/// <summary>What the inner part rests on: the enclave's adapter and guard, and a device that gives random bytes.</summary>
internal sealed record InnerOptions(EnclaveOptions Enclave, string? Entropy)
{
    /// <summary>The options that name files; they are stored with whole paths.</summary>
    public static readonly string[] Files =
    [
        "--entropy",
        "--sealing-key-file",
        "--passphrase-file",
        "--pkcs11-module",
        "--pkcs11-pin-file",
        "--version-guard",
        "--writable",
    ];

    public static readonly string[] Names =
    [
        .. Files,
        "--adapter",
        "--pkcs11-token",
        "--tpm-tcti",
        "--tpm-pcrs",
        "--tpm-nv-index",
        "--audit-limit",
    ];

    public static Outcome<InnerOptions> Parse(NodeDirectory directory, IEnumerable<string> words) =>
        Arguments
            .Parse(words, Names)
            .Then(given =>
            {
                var hasOwnKey =
                    given["--adapter"] is null or "software" && given["--passphrase-file"] is null && given["--sealing-key-file"] is null;

                // The mailbox is where an enclave has its socket: the sandbox leaves that directory writable.
                string[] all =
                [
                    "--store",
                    directory.Inner,
                    "--socket",
                    directory.Mailbox,
                    .. given.Words(Names.Except(["--entropy"])),
                    .. hasOwnKey ? (string[])["--sealing-key-file", directory.SealingKey] : [],
                ];
                return CommandLine.Parse(all).Then<InnerOptions>(enclave => new InnerOptions(enclave, given["--entropy"]));
            });
}
