namespace VaultGrid.Model.Rules;

/// <summary>
/// Whether something is as a rule says. A permit needs <see cref="Yes"/> of every clause; a rule that forbids is escaped by a
/// <see cref="No"/> alone.
/// </summary>
internal enum Fit
{
    /// <summary>It isn't.</summary>
    No,

    /// <summary>It can't be said: nobody knows what the signature does there.</summary>
    Unknown,

    /// <summary>It is.</summary>
    Yes,
}

/// <summary>Makes and combines values of <see cref="Fit"/>.</summary>
internal static class Fits
{
    /// <summary>A certain answer.</summary>
    public static Fit Of(bool fits) => fits ? Fit.Yes : Fit.No;

    /// <summary>The best of several answers; <see cref="Fit.No"/> of none.</summary>
    public static Fit Any(IEnumerable<Fit> fits) => fits.Append(Fit.No).Max();

    /// <summary>The worst of several answers; <see cref="Fit.Yes"/> of none.</summary>
    public static Fit All(IEnumerable<Fit> fits) => fits.Append(Fit.Yes).Min();
}
