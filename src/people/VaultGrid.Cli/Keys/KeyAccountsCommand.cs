using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyAccountsCommand()
    : LeafCommand("accounts", "List derived accounts with their addresses", "vaultgrid key accounts treasury --cluster 1 --count 3")
{
    // The account levels of BIP-44; what is below is derived here from their extended public keys. Null is Ethereum. The first three are
    // what most keys are for: where there are none, that is said.
    private static readonly BitcoinAccountType?[] Types =
    [
        null,
        BitcoinAccountType.P2wpkh,
        BitcoinAccountType.P2tr,
        BitcoinAccountType.P2pkh,
        BitcoinAccountType.P2shP2wpkh,
    ];

    private const int Usual = 3;

    private readonly KeyInput _key = new();
    private readonly Option<uint> _account = Inputs.Optional<uint>("--account N", "Which account, from 0", 0);
    private readonly Option<uint> _count = Inputs.Optional<uint>("--count N", "How many addresses of each kind, at most 100", 1);
    private readonly Option<string> _network = Inputs
        .Optional("--network", "Whose Bitcoin accounts and addresses", BitcoinNetwork.Mainnet.Name())
        .Among([.. Enum.GetValues<BitcoinNetwork>().Select(network => network.Name())]);

    private readonly Option<bool> _wallets = Inputs.Flag(
        "--wallets",
        "Also show what Bitcoin wallets import to watch the accounts: extended public keys and output descriptors"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (number, count, network) = (
            run.Get(_account),
            run.Get(_count),
            Enum.GetValues<BitcoinNetwork>().First(network => network.Name() == run.Get(_network))
        );
        if (count is 0 or > 100 || number >= DerivationPath.Hardened)
            throw CommandEndedException.Usage("--count is 1 to 100, --account below 2^31");

        var key = await AccountKey.FetchAsync(run, _key);
        var (found, wallets, refused) = (
            new List<(Account Account, string? Address, string? Extended)>(),
            new List<WalletAccount>(),
            new List<(DerivationPath Path, Refusal Refusal)>()
        );
        var others = await FamilyAccount.OfAsync(key, number, count);
        for (var place = 0; place < Types.Length; place++)
        {
            var (type, mark) = (Types[place], key.HasHardened ? DerivationPath.Hardened : 0);
            var path = type is { } bitcoin
                ? new DerivationPath(bitcoin.Purpose() | mark, (network == BitcoinNetwork.Mainnet ? 0u : 1u) | mark, number | mark)
                : new DerivationPath(44 | mark, 60 | mark, number | mark);
            var stuck = key.SpendsAt(path.Child(0).Child(0), type).Refusal;
            if (!(await key.ExtendedAsync(path)).Is(out var extended, out var refusal))
            {
                // A policy leads to some kinds of account and not to others: show those that there are.
                if (refusal.Code != RefusalCode.PolicyPath && (others.Count == 0 || refusal.Code != RefusalCode.InputUnsupported))
                    throw CommandEndedException.Refused(refusal);
                if (place < Usual)
                    refused.Add((path, stuck ?? refusal));
                continue;
            }

            if (stuck is not null && place < Usual)
                refused.Add((path, stuck));
            for (var index = 0u; index < count; index++)
            {
                var account = key.At(path.Child(0).Child(index), extended.Derive(0, index).OrEnd().PublicKey, network);
                found.Add(
                    (
                        account,
                        key.AddressAt(account.Path, account.Key, type, network).Is(out var address, out _) ? address : null,
                        extended.ToString()
                    )
                );
            }

            if (run.Get(_wallets) && await key.WalletAsync(path, extended, network) is { } wallet)
                wallets.Add(wallet);
        }

        var hasBip44 = found.Exists(entry => entry.Address is not null);
        foreach (var path in OtherPaths.Of(key, number, count).Except(others.Where(one => one.IsAtOwnPath).Select(one => one.Path)))
        {
            if (Types.Where(type => key.SpendsAt(path, type).Refusal is null).ToList() is not [var first, ..])
                continue;
            var account = key.At(path, (await key.ExtendedAsync(path).OrEnd()).PublicKey, network);
            found.Add((account, key.AddressAt(path, account.Key, first, network).Value, null));
        }

        if (others.Count == 0 && found.TrueForAll(entry => entry.Address is null))
            throw CommandEndedException.Refused(refused.MinBy(entry => entry.Refusal.Code == RefusalCode.InputUnsupported).Refusal);
        var json = new JsonObject
        {
            ["key"] = key.Policy.KeyId.ToString(),
            ["accounts"] = new JsonArray([
                .. found.Select(entry =>
                {
                    var account = entry.Account.Json();
                    account["address"] = entry.Address;
                    account["accountXpub"] = entry.Extended;
                    return (JsonNode)account;
                }),
                .. others.Select(one => (JsonNode)one.Json()),
            ]),
        };
        var report = new Report(json).Table(
            ["path", "address"],
            found
                .Where(entry => entry.Address is not null)
                .Select(entry => new[] { entry.Account.Path.ToString(), entry.Address! })
                .Concat(others.Select(one => new[] { one.Path.ToString(), one.Address }))
        );
        if (run.Get(_wallets))
        {
            json["bitcoinAccounts"] = new JsonArray([.. wallets.Select(wallet => (JsonNode)wallet.Json())]);
            report.Table(
                ["account", "for", "wallets"],
                wallets.SelectMany(wallet => wallet.Lines.Select(line => new[] { wallet.Path.ToString(), line.Label, line.Text }))
            );
        }

        return hasBip44
            ? report.AddAll(refused.Select(entry => new Report.Part.Line($"none at {entry.Path}: {entry.Refusal.Detail}")))
            : report;
    }
}
