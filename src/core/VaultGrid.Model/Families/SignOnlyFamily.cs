using System.Collections.Immutable;
using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// A family whose transactions are read and signed under rules, while a backend builds and sends them: the wallet has no account there.
/// Commands, summaries and the SDK know such a family by this class alone.
/// </summary>
public abstract class SignOnlyFamily : ChainFamily
{
    private const uint Bip44 = 44;

    private protected SignOnlyFamily() { }

    /// <summary>All of them.</summary>
    public static IEnumerable<SignOnlyFamily> All => ChainFamilies.All.OfType<SignOnlyFamily>();

    /// <summary>Its one chain. A transaction doesn't name its network, so rules can't tell the networks apart.</summary>
    public string Chain => $"{Namespace}:any";

    /// <summary>The symbol of its coin.</summary>
    public abstract string Coin { get; }

    /// <summary>The second step of its paths (SLIP-44).</summary>
    public abstract uint CoinType { get; }

    /// <inheritdoc/>
    public sealed override bool HasTokens => true;

    /// <inheritdoc/>
    public sealed override bool SweepsWithinAccount => false;

    internal sealed override string ChainHint => $"{Chain} for all networks of {Name}";

    internal sealed override ImmutableArray<string> UsualChains => [Chain];

    internal sealed override ImmutableArray<string> AssetExamples => [$"{Chain}/coin {Coin} {CoinDecimals}"];

    internal sealed override bool HasContracts => true;

    /// <summary>The amount of <see cref="DefaultFeeCeilingOf"/>, in whole coins.</summary>
    private protected abstract string DefaultFee { get; }

    /// <summary>The path of an account's address, as BIP-44 has it. A key in shares has no hardened steps.</summary>
    public DerivationPath PathOf(uint account, uint index, bool hardened)
    {
        var mark = hardened ? DerivationPath.Hardened : 0;
        return new DerivationPath(Bip44 | mark, CoinType | mark, account | mark, 0, index);
    }

    /// <summary>True for a path that begins as its own do.</summary>
    public bool Owns(DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return path.Steps is [var purpose, var coin, ..]
            && (purpose & ~DerivationPath.Hardened, coin & ~DerivationPath.Hardened) == (Bip44, CoinType);
    }

    /// <summary>The pattern of all those paths.</summary>
    public string PatternOf(bool hardened) => hardened ? $"m/{Bip44}'/{CoinType}'/*'/0/*" : $"m/{Bip44}/{CoinType}/*/0/*";

    /// <summary>Puts a document and its signatures together.</summary>
    /// <param name="document">What <see cref="SigningReader"/> has read.</param>
    /// <param name="signatures">One for each part of its reading, verified. One of ECDSA ends with its recovery id.</param>
    public abstract Outcome<SignedTransaction> Combine(ReadOnlySpan<byte> document, IReadOnlyList<KeySignature> signatures);

    /// <inheritdoc/>
    public sealed override bool IsChain(string chain) => chain == Chain;

    /// <inheritdoc/>
    public sealed override string WellKnownCoin(string chain) => Coin;

    /// <inheritdoc/>
    public sealed override string Label(string chain) => Name;

    /// <inheritdoc/>
    public sealed override DerivationPath DepositBranchOf(DerivationPath account) => account;

    /// <inheritdoc/>
    public sealed override string? PlaceOf(string? text) => null;

    /// <inheritdoc/>
    public sealed override IEnumerable<string> FirstAddressesOf(
        string chain,
        DerivationPath path,
        ExtendedPublicKey key,
        bool mayBeImported
    ) => [];

    /// <inheritdoc/>
    public sealed override string? AddressLike(string first, string chain, PublicKey key) => null;

    /// <inheritdoc/>
    public sealed override string? SurplusOf(ReadOnlySpan<byte> transaction) => null;

    /// <inheritdoc/>
    public sealed override bool Pays(ExpectedPayment expected, ReadOnlySpan<byte> transaction, SigningReading reading) => false;

    /// <summary>True where bytes are meant as one of its transactions, even one that is refused.</summary>
    internal abstract bool Resembles(ReadOnlySpan<byte> bytes);

    /// <summary>The document of a transaction in a binary form that its tools write.</summary>
    internal abstract Outcome<byte[]> Open(byte[] bytes);

    /// <summary>The same of one in JSON; null where its tools write no such JSON.</summary>
    internal virtual Outcome<byte[]>? Open(JsonElement json) => null;

    internal override ImmutableArray<SigningAlgorithm> AlgorithmsWith(EffectKind kind) =>
        kind is EffectKind.Delegation or EffectKind.Deployment or EffectKind.Message ? [] : [TransactionAlgorithm];

    internal sealed override DefaultFeeCeiling DefaultFeeCeilingOf(string chain, string? declared) =>
        new(chain, DefaultFee, declared ?? Coin);

    internal sealed override bool IsToken(string chain, string contract) => IsChain(chain) && IsAddressOn(contract, chain);

    internal sealed override bool IsAddressOn(string address, string chain) => SpellingOf(address) == address;
}
