using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>Which account of the vault owns a registry.</summary>
internal sealed class OwnerOptions(bool required = true) : OptionGroup
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster().With(required);
    private readonly Option<KeyId> _key = Inputs.KeyOption("--key", "The key that owns the registry", "dpk");
    private readonly Option<DerivationPath?> _path = Inputs.Path("The key's account; the first Ethereum account unless given");

    /// <summary>True where a key is named. One that is named without its cluster ends the command.</summary>
    public bool AreGiven(Invocation run) =>
        !run.IsGiven(_cluster) && (run.IsGiven(_key) || run.IsGiven(_path))
            ? throw CommandEndedException.Usage("--key and --path go with --cluster")
            : run.IsGiven(_cluster);

    public Task<Outcome<OwnerWallet>> OpenWalletAsync(Invocation run, DpkNetwork network, VaultAccount account) =>
        OwnerWallet.OpenAsync(run.Grid, run.Identity, run.Get(_cluster), run.Get(_key), account, network, run.Cancellation);

    public Task<VaultAccount> OpenAsync(Invocation run) =>
        VaultAccount.OpenAsync(run.Grid, run.Identity, run.Get(_cluster), run.Get(_key), run.Get(_path), run.Cancellation).OrEnd();
}
