using System.Buffers.Binary;
using System.Text;
using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>An ERC-20 token without allowances, which anybody can mint.</summary>
internal static class EvmToken
{
    public static readonly EthereumAddress Address = AddressOf("0x00000000000000000000000000000000000e2c20");
    public static readonly string TransferTopic = Hex.Encode(Keccak256.Hash("Transfer(address,address,uint256)"u8));

    private const uint TransferSelector = 0xa9059cbb,
        MintSelector = 0x40c10f19,
        BalanceOfSelector = 0x70a08231,
        DecimalsSelector = 0x313ce567,
        SymbolSelector = 0x95d89b41;

    public static byte[] TransferData(EthereumAddress to, BigInteger amount)
    {
        byte[] data = [.. new byte[AbiFunction.SelectorLength], .. Word(to), .. Word(amount)];
        BinaryPrimitives.WriteUInt32BigEndian(data, TransferSelector);
        return data;
    }

    /// <summary>Null where the call reverts.</summary>
    public static EvmResult? Run(EvmMessage message, EvmState state) =>
        (AbiFunction.SelectorOf(message.Data), message.Data.Skip(AbiFunction.SelectorLength).Chunk(WordSize).ToList()) switch
        {
            _ when !message.Value.IsZero => null,
            (DecimalsSelector, _) => new(Word(MemoryEvm.TokenDecimals)),
            (SymbolSelector, _) => new(ShortString(MemoryEvm.TokenSymbol)),
            (BalanceOfSelector, [{ Length: WordSize } holder, ..]) => new(Word(state.BalanceOf(AddressOf(holder), isToken: true))),
            (TransferSelector, [var to, { Length: WordSize } amount, ..]) => Pay(message.From, AddressOf(to), NumberOf(amount), state),
            (MintSelector, [var to, { Length: WordSize } amount]) => Mint(AddressOf(to), NumberOf(amount)),
            _ => null,
        };

    private static EvmResult? Pay(EthereumAddress from, EthereumAddress to, BigInteger amount, EvmState state) =>
        to.IsZero || amount > state.BalanceOf(from, isToken: true) ? null : new(Word(1), new EvmMove(from, to, amount, IsToken: true));

    private static EvmResult Mint(EthereumAddress to, BigInteger amount) => new([], new EvmMove(default, to, amount, IsToken: true));

    private static byte[] ShortString(string text) =>
        [.. Word(WordSize), .. Word(text.Length), .. Encoding.ASCII.GetBytes(text.PadRight(WordSize, '\0'))];
}
