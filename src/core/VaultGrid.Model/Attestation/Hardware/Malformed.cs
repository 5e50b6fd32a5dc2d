using System.Text.Json;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>Evidence and collateral are read by code that throws. This turns what it throws into a refusal.</summary>
internal static class Malformed
{
    // JsonElement throws the last two for a member that is absent or has another type.
    public static bool Is(Exception fault) =>
        Der.IsMalformed(fault)
        || fault is InvalidDataException or FormatException or JsonException or KeyNotFoundException or InvalidOperationException;

    // Only our own words are shown: the libraries' may repeat the input.
    public static Refusal Refusal(string what, Exception fault) =>
        new(
            RefusalCode.InputMalformed,
            $"{what} can't be read: {(fault is InvalidDataException ? fault.Message : "its DER, hex or JSON is damaged")}"
        );

    public static void Unless(bool isSo, string cause)
    {
        if (!isSo)
            throw new InvalidDataException(cause);
    }
}
