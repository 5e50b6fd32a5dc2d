using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>How an amount travels between grains.</summary>
[GenerateSerializer, Immutable, Alias("vg.id.amount.v1")]
public readonly record struct UInt256Surrogate([property: Id(0)] byte[] BigEndian);

/// <summary>Carries <see cref="UInt256"/>, which knows no grain engine.</summary>
[RegisterConverter]
public sealed class UInt256Converter : IConverter<UInt256, UInt256Surrogate>
{
    /// <inheritdoc/>
    public UInt256 ConvertFromSurrogate(in UInt256Surrogate surrogate) => UInt256.FromBigEndian(surrogate.BigEndian);

    /// <inheritdoc/>
    public UInt256Surrogate ConvertToSurrogate(in UInt256 value) => new(value.ToMinimalBigEndian());
}
