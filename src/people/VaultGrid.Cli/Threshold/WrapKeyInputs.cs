using System.CommandLine;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Dealing;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Threshold;

/// <summary>Wrap keys on the command line, verified against a CA bundle and the pins.</summary>
internal sealed class WrapKeyInputs
{
    public Option<string[]> Files { get; } =
        new("--wrap-key")
        {
            Description = "Wrap key of a cluster's first node; given once for each cluster",
            HelpName = "FILE",
            DefaultValueFactory = _ => [],
        };

    public IReadOnlyList<VerifiedWrapKey> Read(Invocation run, KeyId key, TrustedAuthorities authorities) =>
        [.. run.Get(Files).Select(file => ReadOne(run, file, key, authorities)).OrderBy(wrapKey => wrapKey.Statement.Node.Cluster.Number)];

    private static VerifiedWrapKey ReadOne(Invocation run, string file, KeyId key, TrustedAuthorities authorities)
    {
        var wrapKey = WrapKeyFile
            .Parse(InputFile.Json(file, "a wrap key", RefusalCode.InputMalformed, WrapKeyFile.Limit))
            .Then(said => VerifiedWrapKey.Verify(said, key, authorities, run.Now))
            .OrEnd(file);
        NamedDevice.CheckOffline(run, wrapKey.Statement.Node, wrapKey.Device);
        return wrapKey;
    }
}
