using System.CommandLine;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>Which account of the vault owns a registry.</summary>
internal sealed class OwnerOptions
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<KeyId> _key = Inputs.KeyOption("--key", "The key that owns the registry", "dpk");
    private readonly Option<DerivationPath?> _path = Inputs.Path("Its account; the first Ethereum account unless given");

    public OwnerOptions(Command command)
    {
        foreach (var option in (Option[])[_cluster, _key, _path])
            command.Options.Add(option);
    }

    public Task<VaultAccount> OpenAsync(Invocation run) =>
        VaultAccount.OpenAsync(run.Grid, run.Identity, run.Get(_cluster), run.Get(_key), run.Get(_path), run.Cancellation).OrEnd();
}
