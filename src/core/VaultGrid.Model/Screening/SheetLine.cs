using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>An <see cref="Effect"/> without its words, or the transfer of a deposit.</summary>
public sealed record SheetLine
{
    /// <summary>What happens. Staking, lending and acting as a proxy are allowances here.</summary>
    public required EffectKind Kind { get; init; }

    /// <inheritdoc cref="Effect.Chain"/>
    public required string Chain { get; init; }

    /// <inheritdoc cref="Effect.Beneficiary"/>
    public string? Beneficiary { get; init; }

    /// <inheritdoc cref="Effect.Asset"/>
    public string? Asset { get; init; }

    /// <inheritdoc cref="Effect.Amount"/>
    public UInt256? Amount { get; init; }

    /// <summary>Whose assets they are, where the signed bytes name an account.</summary>
    public string? Source { get; init; }

    /// <inheritdoc cref="Effect.Contract"/>
    public string? Contract { get; init; }

    /// <summary>A hash of its call and those that carry it, so that a verdict covers no other data.</summary>
    public Hash256 Calls { get; init; }

    internal IEnumerable<string> Parties =>
        new[] { IsToScript || Beneficiary == RuleNames.Self ? null : Beneficiary, Source, Contract }
            .OfType<string>()
            .SelectMany(address => ChainFamilies.Of(Chain).Is(out var family, out _) ? family.SpellingsOf(address) : [address]);

    internal bool HasUnknownParty => Kind == EffectKind.Call || IsToScript || (Beneficiary is null && Amount is not { IsZero: true });

    // An output without an address, such as to a bare public key.
    private bool IsToScript => Beneficiary?.StartsWith("script ", StringComparison.Ordinal) is true;

    internal static SheetLine Of(Effect effect)
    {
        var calls = effect.Via.Add(
            new CallFrame(effect.Contract ?? "", effect.Function, effect.Data.IsEmpty ? effect.Arguments : effect.Data)
        );
        var written = new WireWriter().List(calls, (to, call) =>
            to.Text(call.Contract).Text(call.Function ?? "").Bytes(call.Arguments.Span)
        );
        return new SheetLine
        {
            // Released screeners refuse a sheet with a kind that they don't know. The later ones all grant a use and move nothing.
            Kind = RuleKinds.FormerCalls.Contains(effect.Kind) ? EffectKind.Allowance : effect.Kind,
            Chain = effect.Chain,
            Beneficiary = effect.Beneficiary,
            Asset = effect.Asset,
            Amount = effect.Amount,
            Source = effect.Source,
            Contract = effect.Contract,
            Calls = Hash256.Of("screening-calls", written.Written),
        };
    }
}
