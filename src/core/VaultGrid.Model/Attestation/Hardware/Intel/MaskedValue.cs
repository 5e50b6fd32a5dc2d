using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>What Intel expects of some bits of a field: the members NAME and NAMEMask.</summary>
internal sealed class MaskedValue(JsonElement json, string name)
{
    private readonly byte[] _value = json.Hex(name);
    private readonly byte[] _mask = json.Hex($"{name}Mask");

    public bool Fits(ReadOnlyMemory<byte> field) =>
        field.Length == _mask.Length && _value.SequenceEqual(field.ToArray().Zip(_mask, (bits, mask) => (byte)(bits & mask)));
}
