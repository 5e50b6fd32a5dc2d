using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// What tells a sweep's sheet from a payment's, so that a verdict on the payee alone, as a return gets, never passes for one on the
/// deposits. It stands last among the sheet's uses, where screeners that don't know it pass it over.
/// </summary>
/// <param name="Policy">The enclave's policy in force. By it a screener without pins knows whose releases count.</param>
/// <param name="StaysInKey">True where the enclave makes sure that only the key's own addresses are paid.</param>
public sealed record SweepMark(Hash256 Policy, bool StaysInKey)
{
    /// <summary>True where these rules take an own call for a sweep, which needs the verdict of their screener of deposits.</summary>
    public static bool IsNeeded(PolicyRules? rules, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(reading);
        return rules is { ScreensSweeps: true }
            && reading.Effects is not [{ Kind: EffectKind.Message }]
            && reading.Parts.Any(part => part.Path.Steps is [.., >= DepositPaths.FirstIndex and < DerivationPath.Hardened])
            && ChainFamilies.Find(reading.Chain) switch
            {
                SignOnlyFamily => false,
                { SweepsWithinAccount: false } => !OnlyTakesNonce(reading),
                _ => true,
            };
    }

    /// <summary>The sheet of a client's own call: that of any signature, with the mark where it is needed.</summary>
    public static ScreeningSheet SheetOfCall(Hash256 key, KeyPolicy policy, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var sheet = ScreeningSheet.Of(key, reading, request: null);
        if (!IsNeeded(policy.Rules, reading))
            return sheet;
        var staysInKey =
            reading is { Effects: [{ Kind: EffectKind.Transfer }], PayeePath: not null }
            || reading.Effects.All(effect => effect is { Kind: EffectKind.Transfer, Beneficiary: RuleNames.Self });
        return sheet with { Uses = sheet.Uses.Add(new SweepMark(policy.Hash(), staysInKey).ToString()) };
    }

    /// <summary>The mark of a sheet; null where it is no sweep's.</summary>
    public static SweepMark? Of(ScreeningSheet sheet) =>
        sheet is { Kind: SheetKind.Payment, Uses: [.., var last] }
        && last.Split('/') is ["sweep", var payee, var hash]
        && Hash256.TryParse(hash, out var policy)
            ? new SweepMark(policy, payee == "own")
            : null;

    /// <inheritdoc/>
    public override string ToString() => $"sweep/{(StaysInKey ? "own" : "other")}/{Policy}";

    // A filler of a gap, or a cancellation.
    private static bool OnlyTakesNonce(SigningReading reading) =>
        reading.FeeWithGaps is not null
        || reading.Effects.All(effect => effect is { Kind: EffectKind.Transfer, Asset: Effect.Coin, Amount.IsZero: true });
}
