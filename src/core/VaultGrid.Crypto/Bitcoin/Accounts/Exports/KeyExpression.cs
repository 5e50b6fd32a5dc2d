namespace VaultGrid.Crypto.Bitcoin;

/// <summary>One extended public key of an export, with all that the export says about it. Nothing is compared yet.</summary>
internal sealed record KeyExpression(ExtendedPublicKey Key, ExtendedKeyPrefix Prefix)
{
    private const int AccountDepth = 3;
    private const uint MainCoin = 0,
        TestCoin = 1;

    public DerivationPath? Path { get; init; }

    public uint? Fingerprint { get; init; }

    /// <summary>The type that a descriptor names.</summary>
    public BitcoinAccountType? Script { get; init; }

    /// <summary>The account's type, by descriptor, prefix or path.</summary>
    public BitcoinAccountType? Type => Script ?? TypeOfPrefix ?? TypeOf(Path);

    private BitcoinAccountType? TypeOfPrefix =>
        Prefix switch
        {
            ExtendedKeyPrefix.Ypub or ExtendedKeyPrefix.Upub => BitcoinAccountType.P2shP2wpkh,
            ExtendedKeyPrefix.Zpub or ExtendedKeyPrefix.Vpub => BitcoinAccountType.P2wpkh,
            _ => null,
        };

    private uint Coin => Prefix is ExtendedKeyPrefix.Tpub or ExtendedKeyPrefix.Upub or ExtendedKeyPrefix.Vpub ? TestCoin : MainCoin;

    private string PrefixName => Key.ToString(Prefix)[..4];

    public static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, why);

    /// <summary>The key, unless what the export and the caller say about it differs.</summary>
    public Outcome<ExportedKey> Check(DerivationPath? givenPath, uint? givenFingerprint)
    {
        if (givenPath is not null && Path is not null && !givenPath.Equals(Path))
            return Malformed($"the key's origin is {Path}, not {givenPath}");
        if (Script is { } script && TypeOfPrefix is { } implied && script != implied)
            return Malformed($"the descriptor is {script.Name()}, and a key that starts with {PrefixName} is for {implied.Name()}");

        var path = givenPath ?? Path ?? ImpliedPath();
        if (path is not null && (DepthFault(path) ?? TypeFault(path) ?? NetworkFault(path)) is { } fault)
            return Malformed(fault);

        // Programs that don't know the master key write zeros.
        var (exported, given) = (Fingerprint is 0 ? null : Fingerprint, givenFingerprint is 0 ? null : givenFingerprint);
        if (exported is not null && given is not null && exported != given)
            return Malformed($"the key's origin has the fingerprint {exported:x8}, not {given:x8}");

        var master = exported ?? given;
        return Key.Depth > 0 && master == Key.Fingerprint
            ? Malformed($"{master:x8} is the fingerprint of the account's key; signers go by that of the master key")
            : new ExportedKey(Key, path, master);
    }

    private static uint Number(uint step) => step & ~DerivationPath.Hardened;

    private static BitcoinAccountType? TypeOf(DerivationPath? path) =>
        path is { Depth: > 0 }
            ? BitcoinAccountTypes
                .OfOneKey.Cast<BitcoinAccountType?>()
                .FirstOrDefault(type => type!.Value.Purpose() == Number(path.Steps[0]))
            : null;

    // The type gives the first step and the prefix the second. The key itself knows the third.
    private DerivationPath? ImpliedPath() =>
        Type is { } type && Key.Depth == AccountDepth && DerivationPath.IsHardened(Key.ChildNumber)
            ? new DerivationPath(type.Purpose() | DerivationPath.Hardened, Coin | DerivationPath.Hardened, Key.ChildNumber)
            : null;

    private string? DepthFault(DerivationPath path)
    {
        if (Key.Depth == 0 && path.Depth > 0)
            return $"the key is a master key, not the one at {path}: export the account's key";
        if (Key.Depth != path.Depth)
            return $"the key has depth {Key.Depth}, and {path} has depth {path.Depth}";
        return path.Depth > 0 && Key.ChildNumber != path.Steps[^1]
            ? $"the key is not the one at {path}: its last step is {new DerivationPath(Key.ChildNumber).ToString()[2..]}"
            : null;
    }

    private string? TypeFault(DerivationPath path) =>
        (Script ?? TypeOfPrefix) is { } type && type != TypeOf(path)
            ? $"the key is exported for {type.Name()} addresses, whose accounts are below m/{type.Purpose()}', not at {path}"
            : null;

    // An xpub says nothing here: many programs write it on every network.
    private string? NetworkFault(DerivationPath path)
    {
        if (Prefix == ExtendedKeyPrefix.Xpub || path.Depth < 2 || TypeOf(path) is null || Number(path.Steps[1]) == Coin)
            return null;
        var network = Coin == TestCoin ? "a test network" : "the main network";
        return $"a key that starts with {PrefixName} is for {network}, where the second step is {Coin}; the path is {path}";
    }
}
