using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>One thing that a signature lets happen: in words for people, in parts for rules. Read from the signed bytes alone.</summary>
public sealed record Effect
{
    /// <summary>The asset that is a chain's own coin.</summary>
    public const string Coin = "coin";

    /// <summary>What happens.</summary>
    public required EffectKind Kind { get; init; }

    /// <summary>
    /// Where: <c>eip155:1</c> (CAIP-2), <c>eip155:*</c> for every chain, <c>bitcoin:mainnet</c>, <c>bitcoin:testnet</c>,
    /// <c>bitcoin:regtest</c>; empty for no chain.
    /// </summary>
    public required string Chain { get; init; }

    /// <summary>It in plain words, with whole addresses and amounts in the asset's unit.</summary>
    public required string Text { get; init; }

    /// <summary>What moves or may be taken: <see cref="Coin"/>, or a token contract's address; null where nothing does.</summary>
    public string? Asset { get; init; }

    /// <summary>
    /// How much, in the asset's smallest unit; null for everything there is, now and later. Zero where no asset moves. Of an NFT one.
    /// </summary>
    public UInt256? Amount { get; init; } = UInt256.Zero;

    /// <summary>Who gains by it: the payee, the spender, the new owner, the code; null where that can't be said.</summary>
    public string? Beneficiary { get; init; }

    /// <summary>The spender whose permission a revocation takes back. A revocation has no <see cref="Beneficiary"/>.</summary>
    public string? RevokedFrom { get; init; }

    /// <summary>
    /// Whose assets or contract it is, where the signed bytes name an account; null for the one that signs. They may name that one as well:
    /// <see cref="SigningReading.SeenBy"/> tells.
    /// </summary>
    public string? Source { get; init; }

    /// <summary>The contract that is called, or that the data is signed for.</summary>
    public string? Contract { get; init; }

    /// <summary>
    /// What is called there: a selector (<c>0x</c> and 8 digits), or the hash of a type of EIP-712 (<c>0x</c> and 64 digits).
    /// </summary>
    public string? Function { get; init; }

    /// <summary>
    /// The call's data behind the selector, or the encoded members of the typed data: words of 32 bytes, as far as they are whole.
    /// </summary>
    public ReadOnlyMemory<byte> Arguments { get; init; }

    /// <summary>The calls and signed messages that carry this effect, outermost first. Empty where nothing carries it.</summary>
    public ImmutableArray<CallFrame> Via { get; init; } = [];

    /// <summary>Why what is paid is likely lost, in the words of the reading's warning; null where nothing suggests that.</summary>
    public string? Loss { get; init; }

    /// <summary>The instruction or type of transaction that has this effect, for <see cref="ChainFamily.OperationOf"/>.</summary>
    internal string? Operation { get; init; }

    /// <summary>What release 0.4.0 read in its place, mostly an unread call. Rules that were written for that still apply.</summary>
    internal Effect? AsCall { get; init; }

    /// <summary>All of the call's data, or the code of a creation; empty for typed data.</summary>
    internal ReadOnlyMemory<byte> Data { get; init; }

    /// <summary>True for a transfer that amount, asset and payee describe fully, since the reading's terms name whose it is.</summary>
    internal bool IsPlainPayment { get; init; }

    /// <summary>True for a call that is known to carry others, which were not read.</summary>
    internal bool HidesCalls { get; init; }

    /// <summary>True where it gives away what an account holds, and the bytes don't tell which assets those are.</summary>
    internal bool HidesAssets { get; init; }

    /// <summary>True for what a Safe pays for gas, beside the payment or call that its transaction names.</summary>
    internal bool IsRefund { get; init; }

    /// <summary>What pays nobody still costs a fee, and moves an account's coins to itself.</summary>
    internal static Effect FeeOnly(string chain) =>
        new()
        {
            Kind = EffectKind.Transfer,
            Chain = chain,
            Asset = Coin,
            Beneficiary = Rules.RuleNames.Self,
            Text = "nothing leaves but the fee",
        };
}
