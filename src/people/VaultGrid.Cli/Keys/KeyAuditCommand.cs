using VaultGrid.Cli.Requests;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyAuditCommand()
    : LeafCommand(
        "audit",
        "Have a key sign at most 8 bytes under the audit tag: shows that a node holds the key, and can be nothing else",
        "vaultgrid key audit treasury --cluster 1 --node 2 --message 0x0102030405060708"
    )
{
    private readonly KeyInput _key = new();
    private readonly Option<uint?> _node = Inputs.Optional<uint?>("--node N", "Number of the node that is to sign (else any)");
    private readonly Option<string> _message = Inputs.Required("--message 0x…", "At most 8 bytes, 0x hex");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (!WrittenHex.TryRead(run.Get(_message), out var message))
            throw CommandEndedException.Usage("--message is not 0x and pairs of hex digits");
        var key = await _key.LocateWithPolicyAsync(run, "audit signatures");
        if (key.Shared is { } shared && shared.Kind != KeyKind.Ecdsa.Name())
            throw CommandEndedException.Usage(
                "of shared keys only those of scheme 'ecdsa' make audit signatures",
                "'vaultgrid key show' lists its holders"
            );
        var answer = await run.Grid.AuditSignAsync(key.Cluster, key.Name, run.Get(_node), message, run.Cancellation).OrEnd();
        var verified = run.Signatures.VerifyAuditAsync(key.Cluster, key.Name, AuditSignCall.DigestOf(message), answer, run.Cancellation);
        return SignatureText.AuditReport(run, await verified.OrEnd());
    }
}
