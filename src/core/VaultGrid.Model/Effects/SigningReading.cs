using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What signing a subject means. Enclave and approvers compute it from the same bytes by the same code, so that they agree.
/// </summary>
public sealed partial record SigningReading
{
    /// <summary>The most parts: more inputs than a Bitcoin transaction has room for that nodes pass on.</summary>
    public const int PartLimit = 2500;

    /// <summary>What is signed, in order: one part, or one for each input or signer of a transaction that is the key's.</summary>
    public required ImmutableArray<SigningPart> Parts { get; init; }

    /// <summary>All that it lets happen. What nobody can read is an effect of kind <see cref="EffectKind.Call"/> that says so.</summary>
    public required ImmutableArray<Effect> Effects { get; init; }

    /// <summary>What deserves a second look, in plain words; the gravest first.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>The warnings that what is paid is likely lost. Whoever signs without approvers gets these.</summary>
    public ImmutableArray<string> Losses => [.. Effects.Select(effect => effect.Loss).OfType<string>().Distinct()];

    /// <summary>
    /// What else approvers are told of a <see cref="SignOnlyFamily"/>'s transaction, such as its memo. Rules don't see it.
    /// </summary>
    public ImmutableArray<(string Label, string Value)> Terms { get; init; } = [];

    /// <summary>The accounts whose signatures it asks for; empty where its bytes don't tell.</summary>
    public ImmutableArray<string> Signers { get; init; } = [];

    /// <summary>From when on its chain refuses it; null where its bytes don't tell.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>The chain that takes the fee, as <see cref="Effect.Chain"/> has it; empty where nothing is paid.</summary>
    public string Chain { get; init; } = "";

    /// <summary>The most that the chain may take for it, in its coin's smallest unit.</summary>
    public UInt256 Fee { get; init; }

    /// <summary>
    /// Set where it only fills a gap (<see cref="GapFilling"/>): the fee of the payment that permits this, together with its gaps'. The
    /// effects are then that payment's, and don't happen by this signature.
    /// </summary>
    public UInt256? FeeWithGaps { get; init; }

    /// <summary>
    /// What it uses up: a nonce (<c>eip155:1/nonce/7</c>) or outputs (<c>txid:index</c>). Of two payments one of which uses up all that the
    /// other does, only one can happen.
    /// Empty where nothing keeps it from happening again.
    /// </summary>
    public ImmutableArray<string> Spends { get; init; } = [];

    /// <summary>Where coins return to: accounts of the key that signs. Who signs checks that the key may spend them there.</summary>
    public ImmutableArray<DerivationPath> Returns { get; init; } = [];

    /// <summary>The path of the key's own address that is said to be paid. It counts only once somebody has derived that address.</summary>
    public DerivationPath? PayeePath { get; init; }

    /// <summary>True where it takes an approved transaction's place and pays nobody.</summary>
    public bool IsCancellation { get; init; }

    /// <summary>
    /// The same for an account whose address is known: effects on what the bytes say is that address's are on the signer's own.
    /// </summary>
    public SigningReading SeenBy(string account) =>
        this with
        {
            Effects = [.. Effects.Select(effect => effect.Source == account ? effect with { Source = null } : effect)],
        };
}
