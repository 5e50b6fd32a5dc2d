using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

// What rules ask of a family. A policy's lists hold addresses without their chains, so every family is asked about every address.
public abstract partial class ChainFamily
{
    /// <summary>How its chains are written, for hints.</summary>
    internal abstract string ChainHint { get; }

    /// <summary>What hints call one of its addresses, with the article.</summary>
    internal virtual string AddressHint => $"a {Name} address";

    /// <summary>Assets as they stand behind <c>token</c>, for hints.</summary>
    internal abstract ImmutableArray<string> AssetExamples { get; }

    /// <summary>Chains that stand for all of the family's, where a rule is reviewed that names none.</summary>
    internal abstract ImmutableArray<string> UsualChains { get; }

    /// <summary>True where <c>at</c> and <c>calling</c> can match.</summary>
    internal virtual bool HasContracts => false;

    /// <summary>True where a message can be a sign-in, whose beneficiary is a site.</summary>
    internal virtual bool HasSignIns => false;

    /// <summary>The algorithms whose documents can have an effect of a kind; empty where the family has no such effect.</summary>
    internal abstract ImmutableArray<SigningAlgorithm> AlgorithmsWith(EffectKind kind);

    /// <summary>The default fee ceiling of a chain. Every enclave must decide alike, so it depends on no price and no setting.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="declared">The policy's symbol for its coin; null where the policy has none.</param>
    internal abstract DefaultFeeCeiling DefaultFeeCeilingOf(string chain, string? declared);

    /// <summary>How <see cref="Effect.Operation"/> begins for a word behind <c>calling</c>; null where it is none of its words.</summary>
    internal virtual string? OperationOf(string name) => null;

    /// <summary>True for a contract, or a result of <see cref="OperationOf"/>, by which an unread call can move funds.</summary>
    internal virtual bool CanMoveFunds(string contractOrOperation) => false;

    /// <summary>Staking or lending, for a result of <see cref="OperationOf"/> that binds coins so; null for one that binds none.</summary>
    internal virtual EffectKind? BindingOf(string operation) => null;

    /// <summary>A chain as it is matched: chains that signatures don't tell apart have one key.</summary>
    internal virtual string ChainKeyOf(string chain) => chain;

    /// <summary>True for the place of a token as stored policies have it, in its one spelling.</summary>
    internal virtual bool IsToken(string chain, string contract) => false;

    /// <summary>An address of a stored policy in its one spelling; null where it is none of this family's.</summary>
    internal abstract string? SpellingOf(string address);

    /// <summary>What all spellings of one of its addresses have in common. Any other text stays as it is.</summary>
    internal virtual string KeyOf(string address) => address;

    /// <summary>One of its addresses as it is matched on chains with one <see cref="ChainKeyOf"/>. Any other text stays as it is.</summary>
    internal virtual string MatchKeyOf(string address) => address;

    /// <summary>An effect's address, and the others that have its <see cref="MatchKeyOf"/>.</summary>
    internal virtual IEnumerable<string> SpellingsOf(string address) => [address];

    /// <summary>True where an address or site of a policy can be paid on one of its chains.</summary>
    internal abstract bool IsAddressOn(string address, string chain);

    /// <summary>Why one of its addresses may be a mistake, though it is valid; null for any other text.</summary>
    internal virtual string? DoubtAbout(string address) => null;

    /// <summary>True for one of its addresses that is shorter than most, where no checksum tells whether it is whole.</summary>
    internal virtual bool MayBeTruncated(string address) => false;

    /// <summary>How many leading characters of one of its addresses tell only their kind, for <see cref="Lookalikes"/>.</summary>
    internal abstract int PrefixLengthOf(string address);

    /// <summary>One of its addresses as it stands among a call's arguments; null for any other text.</summary>
    internal virtual UInt256? WordOf(string address) => null;
}
