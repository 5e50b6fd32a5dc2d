using System.Text.Json;
using static VaultGrid.Simulation.Feature;

namespace VaultGrid.Simulation;

/// <summary>A grid, its key and its desk, written as features such as <c>evm+ecdsa+total</c>.</summary>
internal sealed record Setup(Feature Features)
{
    private const int Always = 100;

    // Whether a feature fits depends only on the rows above it.
    private static readonly (Feature Feature, int Percent, Func<Setup, bool> Fits)[] Table =
    [
        (Evm, 68, _ => true),
        (Bitcoin, 25, _ => true),
        (OwnKey, 8, setup => setup.Features == Evm),
        (Schnorr, 20, setup => !setup.HasWallet),
        (ClusterKey, 35, setup => !setup.Has(OwnKey | Schnorr)),
        (Ecdsa, Always, setup => !setup.Has(OwnKey | Schnorr | ClusterKey)),
        (FourSites, 8, setup => setup.Has(Ecdsa)),
        (TwoSites, 0, setup => setup.Has(Ecdsa) && setup.IsOneSite),
        (FourHolders, 25, setup => setup.IsOneSite),
        (SpareNode, 30, setup => setup is { IsWholeDesk: true, IsShared: true }),
        (Treasury, 50, setup => setup.HasRules),
        (Token, 35, setup => setup.IsWholeDesk && setup.Has(Evm)),
        (Each, 50, setup => setup.IsWholeDesk),
        (Total, 40, setup => setup.IsOneSite && !setup.Has(OwnKey | Schnorr)),
        (QuorumTotal, 20, setup => setup.IsWholeDesk),
        (Delay, 10, setup => setup.IsWholeDesk),
        (Book, 50, setup => setup.IsWholeDesk),
        (Screening, 35, setup => setup.IsWholeDesk),
        (Webhook, 40, setup => setup.IsWholeDesk),
        (SlowPolls, 70, setup => setup is { HasWallet: true, IsOneSite: true }),
        (Feature.Domain, 40, setup => setup is { HasWallet: false, IsOneSite: true }),
    ];

    public static IEnumerable<string> FeatureNames => Table.Select(row => NameOf(row.Feature));

    public KeyKind Kind =>
        Has(Ecdsa) ? KeyKind.Ecdsa
        : Has(Schnorr) ? KeyKind.Ed25519
        : KeyKind.Bip32;

    public bool IsShared => Has(Ecdsa | Schnorr);

    public bool IsOneSite => !Has(FourSites | TwoSites);

    public bool HasWallet => Has(Evm | Bitcoin);

    /// <summary>True for a wallet whose key is the grid's.</summary>
    public bool HasRules => HasWallet && !Has(OwnKey);

    /// <summary>True with own calls and deposits. Across sites, own calls under pins would need a client that reaches each site.</summary>
    public bool IsWholeDesk => HasRules && IsOneSite;

    public int Sites =>
        IsOneSite ? 1
        : Has(TwoSites) ? 2
        : 4;

    public int Holders => Has(FourHolders | FourSites | TwoSites) ? 4 : 3;

    public int NodesPerSite => IsOneSite ? Holders + SpareNodes : Holders / Sites;

    private int SpareNodes =>
        Has(Schnorr) ? 3
        : Has(SpareNode) || (IsShared && !HasWallet) ? 1
        : 0;

    public static Setup Draw(int seed) => Choose((name, percent) => new Dice((ulong)seed).For($"has {name}").Below(Always) < percent);

    /// <exception cref="FormatException">The message says what is wrong.</exception>
    public static Setup Parse(string text)
    {
        var named = text.Split('+');
        if (named.Except(FeatureNames).FirstOrDefault() is { } unknown)
            throw new FormatException($"there is no feature '{unknown}'; the features are {string.Join(", ", FeatureNames)}");
        var setup = Choose((name, percent) => percent == Always || named.Contains(name));
        return named.Except(setup.Names()).FirstOrDefault() is { } unfit
            ? throw new FormatException($"'{unfit}' doesn't go with {setup}")
            : setup;
    }

    /// <summary>True where it has any of these.</summary>
    public bool Has(Feature any) => (Features & any) != None;

    public override string ToString() => string.Join('+', Names());

    private static Setup Choose(Func<string, int, bool> isChosen) =>
        Table.Aggregate(new Setup(None), (setup, row) =>
            row.Fits(setup) && isChosen(NameOf(row.Feature), row.Percent) ? new(setup.Features | row.Feature) : setup
        );

    private static string NameOf(Feature feature) => JsonNamingPolicy.KebabCaseLower.ConvertName(feature.ToString());

    private IEnumerable<string> Names() => Table.Select(row => row.Feature).Where(Has).Select(NameOf);
}
