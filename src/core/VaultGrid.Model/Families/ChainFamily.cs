using System.Collections.Immutable;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>
/// Chains that share their documents and addresses. A family says what bytes mean; general code asks it, and never which family it is.
/// <see cref="ChainFamilies"/> lists them.
/// </summary>
/// <remarks>A member with a body grants nothing: a family has no tokens, contracts or replacements until it says so.</remarks>
public abstract partial class ChainFamily
{
    private protected ChainFamily() { }

    /// <summary>What people call it.</summary>
    public abstract string Name { get; }

    /// <summary>What stands before the colon in its chains' names (CAIP-2).</summary>
    public abstract string Namespace { get; }

    /// <summary>A whole coin is ten to this power of its smallest unit.</summary>
    public abstract int CoinDecimals { get; }

    /// <summary>True where its chains have tokens beside their coin.</summary>
    public virtual bool HasTokens => false;

    /// <summary>Its algorithms.</summary>
    internal abstract ImmutableArray<DocumentForm> Forms { get; }

    /// <summary>The tokens that need nobody's approval.</summary>
    internal virtual IEnumerable<Token> WellKnownTokens => [];

    /// <summary>Why a transaction's <see cref="SigningReading.Spends"/> is empty, for whoever wants to replace it.</summary>
    internal virtual string WhyNothingIsSpent => $"{Name} has no nonce that keeps both from happening";

    /// <summary>True for the name of one of its chains, in its one spelling.</summary>
    public abstract bool IsChain(string chain);

    /// <summary>The symbol of a chain's coin; null where the chain isn't well known.</summary>
    public abstract string? WellKnownCoin(string chain);

    /// <summary>What approvers are told that a chain's coin is called.</summary>
    public string CoinOf(string chain) => WellKnownCoin(chain) ?? "coins of the chain";

    /// <summary>A chain as approvers are told it.</summary>
    public virtual string Label(string chain) => chain;

    /// <summary>An address or contract as people type it, in its one spelling; <c>input.malformed</c> names the cause.</summary>
    public abstract Outcome<string> ReadAddress(string? text);

    /// <summary>True where somebody who names an asset so means a contract, even a mistyped one, and no symbol.</summary>
    public virtual bool LooksLikeContract(string text) => false;

    /// <summary>The address of a key at a path; null where the path tells no type of address, or the key is of another curve.</summary>
    /// <param name="path">Where the key is.</param>
    /// <param name="key">The key as its verifiers have it.</param>
    public abstract string? AddressOf(DerivationPath path, ReadOnlySpan<byte> key);

    /// <summary>The parent of all deposit addresses of an account (<see cref="DepositPaths"/>).</summary>
    public abstract DerivationPath DepositBranchOf(DerivationPath account);

    /// <summary>Makes the transaction that nodes take of an unsigned one and its signatures.</summary>
    /// <param name="asked">What was signed.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="document">The unsigned transaction.</param>
    /// <param name="signatures">One for each part of its reading.</param>
    /// <returns>
    /// The transaction; a refusal where a signature is wrong or missing, and in a family whose signers answer the whole transaction.
    /// </returns>
    public virtual Outcome<ReadOnlyMemory<byte>> Assemble(
        SigningSubject asked,
        DerivationPath path,
        ReadOnlySpan<byte> document,
        IReadOnlyList<KeySignature> signatures
    ) => new Refusal(RefusalCode.InputUnsupported, $"a signed {Name} transaction comes whole from its signer");

    /// <summary>True where a chain's name begins with this namespace.</summary>
    internal bool Has(string chain) => chain.StartsWith(Namespace, StringComparison.Ordinal) && chain.AsSpan(Namespace.Length) is [':', ..];

    /// <summary>True where a text that is no address was most likely meant as one of its own, so that it names the cause.</summary>
    internal virtual bool LooksLikeAddress(string text) => false;

    internal DocumentForm? FormOf(SigningAlgorithm algorithm) => Forms.FirstOrDefault(form => form.Algorithm == algorithm);

    /// <summary>Reads a document of one of its <see cref="Forms"/>, for <see cref="SigningReader"/>.</summary>
    /// <param name="algorithm">The document's algorithm.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="account">The account's key, where the form <see cref="DocumentForm.HasAccount"/>.</param>
    /// <param name="document">The bytes.</param>
    /// <param name="tokens">The tokens whose amounts are told in whole units.</param>
    internal abstract Outcome<SigningReading> Read(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    );

    /// <summary>
    /// For <see cref="Replacement"/>, which has compared the fees and what both transactions use up: true for a cancellation, false
    /// for a fee bump, and a refusal for anything else.
    /// </summary>
    internal virtual Outcome<bool> JudgeReplacement(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        ReadOnlySpan<byte> signer
    ) => Replacement.Refused($"is a second payment: {Name} has no replacements");
}
