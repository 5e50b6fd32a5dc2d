namespace VaultGrid.Testing.Chains;

/// <summary>Numbers and addresses, as the EVM and its JSON-RPC write them.</summary>
internal static class EvmWords
{
    public const int WordSize = UInt256.Size;

    public static BigInteger ToBigInteger(this UInt256 number) => NumberOf(number.ToMinimalBigEndian());

    public static UInt256 ToUInt256(this BigInteger number) => UInt256.FromBigEndian(Word(number));

    public static BigInteger NumberOf(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    public static BigInteger NumberOf(string quantity) => NumberOf(Convert.FromHexString(quantity[2..].PadLeft(2 * WordSize, '0')));

    public static EthereumAddress AddressOf(byte[] word) => new(word.AsSpan(^EthereumAddress.Size..));

    public static EthereumAddress AddressOf(string text) => new(Convert.FromHexString(text[2..]));

    public static byte[] Word(BigInteger number) => Padded(number.ToByteArray(isUnsigned: true, isBigEndian: true));

    public static byte[] Word(EthereumAddress address) => Padded(address.AsSpan());

    public static string Quantity(BigInteger number) => "0x" + Convert.ToHexStringLower(Word(number)).TrimStart('0').PadLeft(1, '0');

    /// <summary>In lower case, as nodes answer.</summary>
    public static string ToHex(this EthereumAddress address) => Hex.Encode(address.AsSpan());

    private static byte[] Padded(ReadOnlySpan<byte> bytes) => [.. new byte[WordSize - bytes.Length], .. bytes];
}
