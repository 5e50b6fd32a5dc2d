using System.CommandLine;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletOpenCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string> _chain = new("--chain") { Description = "The chain, by its name in 'wallet list' or as eip155:1, bitcoin:mainnet", HelpName = "CHAIN", Required = true };
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<string?> _key = new("--key") { Description = "Name of the key in that cluster", HelpName = "KEY" };
    private readonly Option<DerivationPath?> _path = Inputs.Path("Path of an Ethereum address or a Bitcoin account [default: the key's first]");
    private readonly Option<string?> _own = new("--own-key") { Description = "Instead of --key, one that you hold: its Ethereum address, or its Bitcoin account's xpub", HelpName = "PUBLIC" };

    public WalletOpenCommand()
        : base("open", "Open an account of a key on a chain", "vaultgrid wallet open treasury --chain ethereum --cluster 1 --key treasury")
    {
        _cluster.Required = false;
        Arguments.Add(_account);
        foreach (var option in new Option[] { _chain, _cluster, _key, _path, _own }) Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (name, own) = (run.Get(_key), run.Get(_own));
        if (own is null ? name is null || !run.IsGiven(_cluster) : name is not null) throw CommandEndedException.Usage("give --cluster and --key, or --own-key");

        // Looked at here, so that a private key that was given by mistake goes nowhere.
        if (own is not null && Crypto.Ethereum.EthereumAddress.Parse(own).Refusal is not null && ExtendedPublicKey.Parse(own).Refusal is not null)
            throw CommandEndedException.Usage("--own-key is neither an Ethereum address with a right checksum nor an extended public key");
        var opening = new AccountOpening
        {
            Name = run.Get(_account),
            Chain = run.Get(_chain),
            Cluster = run.IsGiven(_cluster) ? run.Get(_cluster) : null,
            KeyId = name is null ? null : KeyId.TryParse(name, out var key) ? key : throw CommandEndedException.Usage($"'{name}' is not a key's name"),
            Path = run.Get(_path)?.ToString(),
            OwnKey = own,
        };
        return WalletText.Report(await run.Grid.Wallet.OpenAccountAsync(opening, run.Cancellation).OrEnd());
    }
}
