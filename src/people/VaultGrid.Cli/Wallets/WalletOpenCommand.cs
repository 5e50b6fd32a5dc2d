using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletOpenCommand()
    : LeafCommand(
        "open",
        "Open an account of a key on a chain",
        "vaultgrid wallet open treasury --chain ethereum --cluster 1 --key treasury"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string> _chain = Inputs.Required(
        "--chain CHAIN",
        "The chain, by the name in 'wallet list' or as eip155:1, bitcoin:mainnet"
    );
    private readonly Option<ClusterId> _cluster = Inputs.Cluster().With(required: false);
    private readonly Option<string?> _key = Inputs.Optional("--key KEY", "Name of the key in that cluster");
    private readonly Option<DerivationPath?> _path = Inputs.Path(
        "Path of an Ethereum address or a Bitcoin account [default: the key's first, or that of --own-key's origin]"
    );

    private readonly Option<string?> _own = Inputs.Optional(
        "--own-key PUBLIC",
        "Instead of --key, a key that you hold: the Ethereum address, or the Bitcoin account's xpub, descriptor or export file"
    );

    private readonly Option<string?> _fingerprint = Inputs.Optional(
        "--fingerprint HEX",
        "The master key's fingerprint, where --own-key lacks the fingerprint: hardware signers find their inputs by it"
    );

    private readonly Option<bool> _elsewhere = Inputs.Flag(
        "--used-elsewhere",
        "The key also pays without the wallet: hold back no order that equals such a transaction"
    );
    private readonly Option<bool> _onlyHere = Inputs.Flag(
        "--used-only-here",
        "Pay nothing until all that the key has sent is read or explained, as after a lost site; undoes --used-elsewhere"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (name, own) = (run.Get(_key), run.Get(_own));
        if (own is null ? name is null || !run.IsGiven(_cluster) : name is not null)
            throw CommandEndedException.Usage("give --cluster and --key, or --own-key");
        if (run.Get(_elsewhere) && run.Get(_onlyHere))
            throw CommandEndedException.Usage("give --used-elsewhere or --used-only-here, not both");

        // Read here, so that a private key that was given by mistake goes nowhere.
        var bitcoin = own is null || IsEthereum(own) ? null : AccountKeyInput.Read(own, run.Get(_path), Fingerprint(run), _own.Name);
        if (bitcoin is null && run.IsGiven(_fingerprint))
            throw CommandEndedException.Usage("--fingerprint goes with a Bitcoin account's --own-key");

        var opening = new AccountOpening
        {
            Name = run.Get(_account),
            Chain = run.Get(_chain),
            Cluster = run.IsGiven(_cluster) ? run.Get(_cluster) : null,
            KeyId =
                name is null ? null
                : KeyId.TryParse(name, out var key) ? key
                : throw CommandEndedException.Usage($"'{name}' is not a key's name"),
            Path = (bitcoin?.Path ?? run.Get(_path))?.ToString(),
            UsedElsewhere = run.Get(_elsewhere) || run.Get(_onlyHere) ? run.Get(_elsewhere) : null,
            OwnKey = own is null ? null : bitcoin?.ToString() ?? WrittenAddress.ReadEthereum(own).OrEnd(_own.Name).ToString(),
        };
        var account = await run.Grid.Wallet.OpenAccountAsync(opening, run.Cancellation).OrEnd();
        if (bitcoin is { MasterFingerprint: null })
            run.Screen.Progress("note: hardware signers need the master key's fingerprint; to add it, repeat this with --fingerprint");
        return WalletText.Report(await VerifiedAccounts.VerifyAsync(run, opening, account));
    }

    // Also what is meant as an address and is none, so that its reader names the cause.
    private static bool IsEthereum(string own)
    {
        var text = PastedText.Trim(own);
        return !File.Exists(own)
            && (
                WrittenAddress.ReadEthereum(text).Refusal is null
                || text.StartsWith("0x", StringComparison.OrdinalIgnoreCase)
                || text.Contains(":0x", StringComparison.OrdinalIgnoreCase)
                || text.EndsWith(".eth", StringComparison.OrdinalIgnoreCase)
            );
    }

    private uint? Fingerprint(Invocation run)
    {
        if (run.Get(_fingerprint) is not { } text)
            return null;
        return ExportedKey.TryParseFingerprint(text, out var fingerprint)
            ? fingerprint
            : throw CommandEndedException.Usage("--fingerprint is 8 hex digits, such as d34db33f");
    }
}
