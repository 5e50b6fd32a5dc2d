using System.CommandLine;

namespace VaultGrid.LoadTest;

/// <summary>The options of the command line, in the order of its help.</summary>
internal static class LoadOptions
{
    private static readonly List<Option> Declared = [];

    public static IEnumerable<Option> All => Declared;

    public static Option<string> Mix { get; } =
        Add("--mix", "shares of pay, sign, audit and status calls, such as pay=1", "sign=90,audit=1,status=9");

    public static Option<int?> Callers { get; } =
        Add<int?>(
            "--callers",
            "closed loop: so many callers, each with one call under way (1 to 4096) [default: 16; to find the limit, 256]"
        );

    public static Option<double?> Rate { get; } =
        Add<double?>("--rate", "open loop: so many calls start each second; latency counts from when a call should have started");

    public static Option<bool> FindLimit { get; } =
        Add<bool>("--find-limit", "double the callers, from 1 up to --callers, until the rate rises no more; each stage takes --duration");

    public static Option<int> Duration { get; } = Add("--duration", "seconds (1 to 3600)", 30);

    public static Option<int?> WarmUp { get; } =
        Add<int?>("--warm-up", "seconds of the same load before those, left out of the figures: new processes need a minute to get fast");

    public static Option<DirectoryInfo> Output { get; } =
        Add("--output", "where load.json and load.svg go", new DirectoryInfo("artifacts/load"));

    public static Option<bool> Json { get; } = Add<bool>("--json", "print load.json in place of the summary");

    public static Option<string?> Grid { get; } =
        Add<string?>(
            "--grid",
            "a running grid's relay, https://host:port [default: VAULTGRID_GRID once an account, key or client is named]"
        );

    public static Option<bool> Grains { get; } =
        Add<bool>("--grains", "call the grains and no relay; for a running grid, set VaultGrid__GrainClient__Connection");

    public static Option<bool> AllowRemote { get; } =
        Add<bool>("--allow-remote", "allow a grid or a chain node on another host than loopback");

    public static Option<int> Silos { get; } =
        Add("--silos", "of a grid that is started: so many silos; more than one needs PostgreSQL", 1);

    public static Option<string?> From { get; } =
        Add<string?>("--from", "the account of a running grid that pays, or whose key signs transfers [default: --key, if it has rules]");

    public static Option<string?> To { get; } =
        Add<string?>("--to", "the payee, whom the rules must allow; a running grid needs it to pay");

    public static Option<string> Amount { get; } = Add("--amount", "of each payment", "0.00001");

    public static Option<string?> Asset { get; } = Add<string?>("--asset", "of the payments [default: the chain's coin]");

    public static Option<int?> MaxPayments { get; } =
        Add<int?>("--max-payments", "ends the run after so many payments and signed transfers [default: 10000; real money needs it]");

    public static Option<bool> RealMoney { get; } = Add<bool>("--real-money", "allow a chain that is no known test chain");

    public static Option<string?> ChainNode { get; } =
        Add<string?>("--chain-node", "an EVM node's URL: check there that the payee has got just what was paid");

    public static Option<int?> Settle { get; } =
        Add<int?>("--settle", "seconds that the last check waits while no payment becomes final [default: 1800; on Bitcoin 14400]");

    public static Option<string?> ClientCertificate { get; } =
        Add<string?>("--client-cert", "the client's certificate [default: VAULTGRID_CLIENT_CERT]");

    public static Option<string?> ClientKey { get; } = Add<string?>("--client-key", "its key [default: VAULTGRID_CLIENT_KEY]");

    public static Option<string?> PassphraseFile { get; } =
        Add<string?>("--passphrase-file", "the passphrase of all keys named here [default: VAULTGRID_PASSPHRASE_FILE]");

    public static Option<string?> Authorities { get; } = Add<string?>("--authorities", "the CA bundle [default: VAULTGRID_AUTHORITIES]");

    public static Option<string?> Root { get; } = Add<string?>("--root", "the Root CA's certificate, PEM [default: the bundle's]");

    public static Option<string[]> Admin { get; } =
        Add<string[]>("--admin", "CERTIFICATE,KEY of each administrator who approves what is signed [default: own calls]");

    public static Option<uint> Cluster { get; } = Add("--cluster", "the key's cluster", 1u);

    public static Option<string> Key { get; } =
        Add("--key", "the key, without --from; one without rules must allow raw digests at m/44'/60'/0'/0/*", "treasury");

    public static Option<string?> Exchange { get; } =
        Add<string?>(
            "--exchange",
            "a running sample-exchange on this machine; each call is then a new customer who deposits and withdraws"
        );

    public static Option<string?> TokenFile { get; } = Add<string?>("--token-file", "with --exchange: the token of its API");

    public static Option<string?> Anvil { get; } = Add<string?>("--anvil", "with --exchange: the chain, http://127.0.0.1:port");

    public static Option<string> Account { get; } = Add("--account", "with --exchange: its account on that chain", "ethereum");

    /// <summary>True where an option names something that only a running grid has. Otherwise one is started.</summary>
    public static bool NameRunningGrid(ParseResult parsed)
    {
        Option[] naming = [Grid, From, Key, Cluster, Admin, ClientCertificate, ClientKey, Authorities, Root, ChainNode];
        var hasGateways = parsed.GetValue(AllowRemote) || Environment.GetEnvironmentVariable(OwnGrid.ConnectionVariable) is { Length: > 0 };
        return naming.Any(option => parsed.GetResult(option) is { Implicit: false }) || (parsed.GetValue(Grains) && hasGateways);
    }

    /// <summary>An option's number, which has to lie between 1 and <paramref name="most"/>.</summary>
    public static int InRange(Option option, int given, int most) =>
        given >= 1 && given <= most ? given : throw new UsageException($"{option.Name} is 1 to {most}");

    private static Option<T> Add<T>(string name, string description)
    {
        var option = new Option<T>(name) { Description = description };
        Declared.Add(option);
        return option;
    }

    private static Option<T> Add<T>(string name, string description, T usual)
    {
        var option = Add<T>(name, description);
        option.DefaultValueFactory = _ => usual;
        return option;
    }
}
