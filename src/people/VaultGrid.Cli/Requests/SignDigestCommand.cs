namespace VaultGrid.Cli.Requests;

internal sealed class SignDigestCommand()
    : SignRequestCommand(
        "sign-digest",
        "Write a request to sign a raw digest; the key's policy has to allow that",
        "vaultgrid request new sign-digest --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --digest 0x4f1c… --purpose 'message to a partner' --out request.json"
    )
{
    private readonly Option<Hash256?> _digest = Inputs.Hash("--digest", "The digest, 32 bytes").With(required: true);

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path) =>
        Task.FromResult(new SubjectInput(new SigningSubject.Digest(run.Get(_digest)!.Value)));
}
