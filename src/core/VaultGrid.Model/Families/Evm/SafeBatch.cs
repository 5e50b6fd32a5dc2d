using System.Collections.Frozen;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Several calls at once by Safe's contracts MultiSend and MultiSendCallOnly: operation (1 byte), recipient (20), value (32), length (32),
/// data, and again.
/// </summary>
internal static class SafeBatch
{
    private const int HeaderLength = 1 + EthereumAddress.Size + (2 * UInt256.Size);

    /// <summary>The function of both contracts.</summary>
    public static readonly AbiFunction Function = new("multiSend(bytes)");

    private static readonly FrozenDictionary<EthereumAddress, Version> Contracts = new (string Address, Version Version)[]
    {
        ("0x8D29bE29923b68abfDD21e541b9374737B49cdAD", new(IsCallOnly: false)), // 1.1.1
        ("0xA238CBeb142c10Ef7Ad8442C6D1f9E89e07e7761", new(IsCallOnly: false)), // 1.3.0
        ("0x998739BFdAAdde7C933B942a68053933098f9EDa", new(IsCallOnly: false)),
        ("0x40A2aCCbd92BCA938b02010E17A5b8929b49130D", new(IsCallOnly: true)),
        ("0xA1dabEF33b3B82c7814B6D82A79e50F4AC44102B", new(IsCallOnly: true)),
        ("0x38869bf66a61cF6bDB996A6aE40D5853Fd43B526", new(IsCallOnly: false)), // 1.4.1
        ("0x9641d764fc13c8B624c04430C7356C1C7C8102e2", new(IsCallOnly: true)),
        ("0x218543288004CD07832472D464648173c77D7eB7", new(IsCallOnly: false, ZeroIsSelf: true)), // 1.5.0
        ("0xA83c336B20401Af773B6219BA5027174338D1836", new(IsCallOnly: true, ZeroIsSelf: true)),
    }.ToFrozenDictionary(entry => EthereumAddress.Parse(entry.Address).Value, entry => entry.Version);

    /// <summary>Reads a batch that is called directly, so that the contract makes the calls. Only MultiSendCallOnly allows that.</summary>
    /// <returns>False where the contract or the bytes aren't known; nothing is told then.</returns>
    public static bool ReadCalled(Call call, ReadOnlyMemory<byte> calls) =>
        (Contracts.GetValueOrDefault(call.Callee) is { IsCallOnly: true } || call.List.IsGuess) && Read(call, calls, call.Callee);

    /// <summary>Reads a batch that an account runs by a delegatecall, so that the account makes the calls.</summary>
    /// <returns>False where the contract or the bytes aren't known; nothing is told then.</returns>
    public static bool ReadDelegated(Call call) =>
        Contracts.ContainsKey(call.Callee)
        && call is { Via.Length: <= KnownFunctions.MostDepth, Account: { } account }
        && Function.Arguments(call.Data) is { } arguments
        && Read(call, arguments[0].Bytes, account);

    private static bool Read(Call batch, ReadOnlyMemory<byte> calls, EthereumAddress account)
    {
        if (!IsWhole(calls.Span))
            return false;
        var zeroIsSelf = Contracts.GetValueOrDefault(batch.Callee) is { ZeroIsSelf: true };
        while (!calls.IsEmpty && !batch.List.IsFull)
        {
            var header = calls.Span[..HeaderLength];
            var to = new EthereumAddress(header[1..(1 + EthereumAddress.Size)]);
            var value = UInt256.FromBigEndian(header.Slice(1 + EthereumAddress.Size, UInt256.Size));
            var inner = batch.Inner(to.IsZero && zeroIsSelf ? account : to, calls.Slice(HeaderLength, DataLength(header)), account);
            if (header[0] == 0)
                KnownFunctions.Read(inner with { Value = value });
            else
                SafeTransaction.Delegate(inner);
            calls = calls[(HeaderLength + inner.Data.Length)..];
        }

        return true;
    }

    private static bool IsWhole(ReadOnlySpan<byte> calls)
    {
        if (calls.IsEmpty)
            return false;
        while (!calls.IsEmpty)
        {
            if (
                calls.Length < HeaderLength
                || calls[0] > 1
                || DataLength(calls) is var length && (length < 0 || length > calls.Length - HeaderLength)
            )
                return false;
            calls = calls[(HeaderLength + length)..];
        }

        return true;
    }

    private static int DataLength(ReadOnlySpan<byte> call) =>
        UInt256.FromBigEndian(call.Slice(HeaderLength - UInt256.Size, UInt256.Size)).TryToUInt64(out var length)
        && length <= int.MaxValue - HeaderLength
            ? (int)length
            : -1;

    /// <param name="IsCallOnly">True for MultiSendCallOnly.</param>
    /// <param name="ZeroIsSelf">True where the zero address means the account itself.</param>
    private sealed record Version(bool IsCallOnly, bool ZeroIsSelf = false);
}
