using System.Runtime.InteropServices;

namespace VaultGrid.Chain.Evm;

/// <summary>Finds what looks like an address in a transaction's data, whatever function it calls.</summary>
internal static class InputAddresses
{
    // Data is read in groups of four bytes, by which each call within a call shifts its words. A group's eight digits are one number.
    private const ulong ZeroDigits = 0x3030_3030_3030_3030;
    private const int Padding = 3;
    private const int Word = 8;

    public static List<EthereumAddress> Of(JsonElement transaction)
    {
        var found = new List<EthereumAddress>();
        if (transaction.Member("input") is not { } input)
            return found;
        var text = JsonMarshal.GetRawUtf8Value(input);
        if (!text.StartsWith("\"0x"u8))
            return found;
        var groups = MemoryMarshal.Cast<byte, ulong>(text["\"0x".Length..^1]);
        while (groups.IndexOf(ZeroDigits) is >= 0 and var start && start + Word <= groups.Length)
        {
            // Amounts and offsets have a group of zeros there, and only one address in 800 million has.
            var address = groups.Slice(start + Padding, Word - Padding);
            if (!groups.Slice(start, Padding).ContainsAnyExcept(ZeroDigits) && !address.Contains(ZeroDigits))
                found.Add(new(Convert.FromHexString(MemoryMarshal.AsBytes(address))));
            groups = groups[(start + 1)..];
        }

        return found;
    }
}
