namespace VaultGrid.Client;

/// <summary>The refusal of everything that a client with pins could not verify.</summary>
internal static class Unverified
{
    public static Refusal Because(string why) => new(RefusalCode.GridUnverified, $"not verified: {why}");
}
