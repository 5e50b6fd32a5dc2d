using VaultGrid.Cli.Hsm;

namespace VaultGrid.Cli.Requests;

/// <summary>Writes the request that a cluster's key signs one input of a Bitcoin transaction that spends a taproot output.</summary>
internal sealed class SignTaprootCommand()
    : SignRequestCommand(
        "sign-taproot",
        "Write a request to spend a taproot output (bc1p…) of a cluster's key; the key's policy has to allow taproot",
        "vaultgrid request new sign-taproot --cluster 1 --key treasury --path \"m/86'/0'/0'/0/0\" --digest 0x4f1c… --tweak key --purpose 'withdrawal 17' --out request.json"
    )
{
    private readonly Option<Hash256?> _digest = Inputs
        .Hash("--digest", "BIP-341's signature hash of the input, 32 bytes")
        .With(required: true);
    private readonly Option<string?> _tweak = TweakOption.Option();

    protected override Task<SubjectInput> ReadAsync(Invocation run, ClusterId cluster, KeyId key, DerivationPath path) =>
        Task.FromResult(
            new SubjectInput(
                new SigningSubject.Message(
                    SigningAlgorithm.Taproot,
                    run.Get(_digest)!.Value.ToArray(),
                    TweakOption.Read(run.Get(_tweak), SigningAlgorithm.Taproot)
                )
            )
        );
}
