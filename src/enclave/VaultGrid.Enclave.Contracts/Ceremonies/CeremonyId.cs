using System.Security.Cryptography;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The id of a resharing or repair names the key's policy: <c>"pol1" ‖ 8 random bytes ‖ first 20 bytes of the policy's hash</c>.
/// </summary>
/// <remarks>
/// All that members say is bound to the plan, so those who give a share and those who get one mean the same policy. It stands in the id
/// because older enclaves refuse a plan with another field.
/// </remarks>
public static class CeremonyId
{
    private const int RandomLength = 8;
    private const int PolicyLength = 20;

    private static ReadOnlySpan<byte> Mark => "pol1"u8;

    /// <summary>A fresh id that names a policy.</summary>
    public static Hash256 Under(Hash256 policy) =>
        new([.. Mark, .. RandomNumberGenerator.GetBytes(RandomLength), .. policy.AsSpan()[..PolicyLength]]);

    /// <summary>True for an id that names any policy. Those of older silos name none.</summary>
    public static bool NamesAny(Hash256 id) => id.AsSpan().StartsWith(Mark);

    /// <summary>True for an id that names this policy.</summary>
    public static bool Names(Hash256 id, Hash256 policy) =>
        NamesAny(id) && PublicBytes.Equal(id.AsSpan()[^PolicyLength..], policy.AsSpan()[..PolicyLength]);
}
