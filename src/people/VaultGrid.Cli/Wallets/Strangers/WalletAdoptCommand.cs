using System.Globalization;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletAdoptCommand()
    : LeafCommand(
        "adopt",
        "Say which order a transaction from outside the wallet has paid, or that it paid none",
        "vaultgrid wallet adopt treasury --csv paid.csv"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string?> _hash = Inputs.Argument<string?>(
        "HASH",
        "The transaction, as 'wallet strangers' lists",
        ArgumentArity.ZeroOrOne
    );
    private readonly Option<string?> _id = Inputs.Optional("--id ID", "The order that the transaction paid; this can't be undone");
    private readonly Option<bool> _none = Inputs.Flag("--none", "The transaction paid no order, so an equal order is paid");
    private readonly Option<string?> _to = Inputs.Optional("--to ADDRESS", "Of several payouts, the payout to this address");
    private readonly Option<int?> _index = Inputs.Optional<int?>("--index N", "Of several payouts, the payout with this index");
    private readonly Option<string?> _nonces = Inputs.Optional("--nonces RANGE", "Instead of HASH, with --none: nonces such as 7 or 0-41");
    private readonly Option<string?> _address = Inputs.Optional(
        "--address ADDRESS",
        "Instead of HASH: a deposit address that the wallet has forgotten"
    );
    private readonly Option<string?> _reference = Inputs.Optional("--reference TEXT", "The reference that --address was given for");
    private readonly Option<string?> _csv = Inputs.Optional(
        "--csv FILE",
        "Many at once: the columns hash and id, or address and reference"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var given = Given(run);
        var file = run.Get(_csv);
        if (file is null ? !IsWhole(given) : given != new Adoption())
            throw CommandEndedException.Usage("give HASH with --id or --none, --nonces with --none, --address with --reference, or --csv");

        var name = run.Get(_account);
        var account = file is null
            ? await run.Grid.Wallet.AdoptAsync(name, given, run.Cancellation).OrEnd()
            : await AdoptAllAsync(run, name, file);
        _ = await VerifiedAccounts.VerifyAsync(run, name, account).OrEnd();
        return WalletText.Report(account).Line($"noted; 'vaultgrid wallet strangers {name}' lists what is left");
    }

    private static bool IsWhole(Adoption given) =>
        given
            is { Hash: not null, Id: not null, None: null }
                or { Hash: not null, Id: null, None: true }
                or { Nonce: not null, None: true }
                or { Address: not null, Reference: not null };

    private static async Task<WalletAccountStatus> AdoptAllAsync(Invocation run, string name, string file)
    {
        WalletAccountStatus? account = null;
        foreach (var (row, adoption) in AdoptionSheet.Read(InputFile.Bytes(file)).OrEnd(file))
            account = (await run.Grid.Wallet.AdoptAsync(name, adoption, run.Cancellation)).OrEnd($"{file}: line {row.Line}");
        return account!;
    }

    private Adoption Given(Invocation run)
    {
        var nonces = run.Get(_nonces)?.Split(["-", "–", ".."], 2, StringSplitOptions.TrimEntries).Select(NonceOf).ToList();
        return new()
        {
            Hash = run.Get(_hash),
            Id = run.Get(_id),
            None = run.Get(_none) ? true : null,
            To = run.Get(_to),
            Index = run.Get(_index),
            Nonce = nonces?[0],
            LastNonce = nonces?[^1],
            Address = run.Get(_address),
            Reference = run.Get(_reference),
        };
    }

    private static long NonceOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var nonce)
            ? nonce
            : throw CommandEndedException.Usage("--nonces is a nonce or a range, such as 7 or 0-41");
}
