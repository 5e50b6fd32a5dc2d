using VaultGrid.Model.Effects;

namespace VaultGrid.Grains;

/// <summary>Enclaves derive the address at a payee's path. A silo only foresees their verdict, so it takes the path at its word.</summary>
internal static class ClaimedPayees
{
    /// <summary>The first payee outside the account; null where the reading names no payee's path.</summary>
    public static string? ClaimedPayee(this SigningReading reading) =>
        reading.PayeePath is null
            ? null
            : reading.Effects.Select(effect => effect.Beneficiary).FirstOrDefault(payee => payee is not (null or "self"));
}
