using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Threshold;

/// <summary>Wrap keys on the command line, verified against a CA bundle and the pins.</summary>
internal sealed class WrapKeyInputs : OptionGroup
{
    public Option<string[]> Files { get; } =
        Inputs.Repeated("--wrap-key FILE", "Wrap key of a cluster's first node; given once for each cluster");

    public Option<string?> Challenge { get; } =
        Inputs.Optional("--challenge TEXT", "The text that you chose for 'threshold wrap-key --challenge'");

    /// <summary>Wrap keys that a secret will be sealed to: their nodes must also meet what the pins demand.</summary>
    public IReadOnlyList<VerifiedWrapKey> Read(Invocation run, KeyId key, TrustedAuthorities authorities)
    {
        var files = ReadFiles(run, key, authorities);
        var isChecked = false;
        foreach (var (wrapKey, attestation) in files)
        {
            var node = wrapKey.Statement.Node;
            var demands = run.Pins?.Current.DemandsOn(node.Cluster) ?? [];
            if (demands.Count == 0)
            {
                if (attestation is not null || run.IsGiven(Challenge))
                    run.Screen.Progress($"warning: the pins demand no TEE of node {node}, so its evidence isn't checked");
                continue;
            }

            isChecked = true;
            var said = WrapKeyEvidence.Verify(attestation, wrapKey, run.Get(Challenge) ?? "", run.Now).OrEnd();
            _ = run.Pins!.Current.CheckRecipient(said, Hash256.Sha256(wrapKey.Statement.PublicKey.Span), run.Now).OrEnd();
            foreach (var warning in demands.SelectMany(one => one.Demand.Warnings).Distinct())
                run.Screen.Progress($"warning: node {node}: {warning}");
        }

        // A dealer who chose a challenge counts on a check.
        if (run.IsGiven(Challenge) && !isChecked)
            throw CommandEndedException.Usage(
                "--challenge needs pins that demand a TEE",
                "bring pins that 'vaultgrid pins update' has renewed, or run 'vaultgrid pins add --tee'"
            );
        return [.. files.Select(file => file.WrapKey)];
    }

    /// <summary>Wrap keys of a deal that is made, perhaps days ago.</summary>
    public IReadOnlyList<VerifiedWrapKey> ReadUsed(Invocation run, KeyId key, TrustedAuthorities authorities) =>
        [.. ReadFiles(run, key, authorities).Select(file => file.WrapKey)];

    private List<(VerifiedWrapKey WrapKey, SignedStatement? Attestation)> ReadFiles(
        Invocation run,
        KeyId key,
        TrustedAuthorities authorities
    ) =>
        [
            .. run.Get(Files)
                .Select(file => ReadOne(run, file, key, authorities))
                .OrderBy(file => file.WrapKey.Statement.Node.Cluster.Number),
        ];

    private static (VerifiedWrapKey WrapKey, SignedStatement? Attestation) ReadOne(
        Invocation run,
        string file,
        KeyId key,
        TrustedAuthorities authorities
    )
    {
        var parts = WrapKeyFile
            .Parts(InputFile.Json(file, "a wrap key", RefusalCode.InputMalformed, WrapKeyFile.AttestedLimit))
            .OrEnd(file);
        var wrapKey = VerifiedWrapKey.Verify(parts.WrapKey, key, authorities, run.Now).OrEnd(file);
        NamedDevice.CheckOffline(run, wrapKey.Statement.Node, wrapKey.Device);
        return (wrapKey, parts.Attestation);
    }
}
