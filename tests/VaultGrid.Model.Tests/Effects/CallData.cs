using System.Globalization;
using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>
/// Encodes calls for tests: addresses as text, numbers, truth values, <see cref="Hash256"/> for bytes32, byte arrays for <c>bytes</c>,
/// object arrays for arrays, <see cref="Struct"/> for tuples.
/// </summary>
internal static class CallData
{
    internal sealed record Struct(params object[] Members);

    /// <summary>Selector and arguments.</summary>
    public static byte[] Of(string signature, params object[] arguments) =>
        [.. Keccak256.Hash(Encoding.ASCII.GetBytes(signature))[..4], .. Sequence(arguments)];

    /// <summary>A packed batch of MultiSend.</summary>
    public static byte[] Batch(params (byte Operation, string To, ulong Value, byte[] Data)[] calls) =>
        [
            .. calls.SelectMany(call =>
                (byte[])
                    [
                        call.Operation,
                        .. Convert.FromHexString(call.To.AsSpan(2)),
                        .. Word(call.Value),
                        .. Word((ulong)call.Data.Length),
                        .. call.Data,
                    ]
            ),
        ];

    public static byte[] Word(UInt256 number)
    {
        var word = new byte[UInt256.Size];
        number.WriteBigEndian(word);
        return word;
    }

    private static byte[] Sequence(IReadOnlyList<object> values)
    {
        var (head, tail) = (new List<byte>(), new List<byte>());
        var headLength = values.Sum(value => IsDynamic(value) ? UInt256.Size : One(value).Length);
        foreach (var value in values)
        {
            var encoded = One(value);
            head.AddRange(IsDynamic(value) ? Word((ulong)(headLength + tail.Count)) : encoded);
            if (IsDynamic(value))
                tail.AddRange(encoded);
        }

        return [.. head, .. tail];
    }

    private static bool IsDynamic(object value) =>
        value is byte[] or object[] || (value is Struct { Members: var members } && members.Any(IsDynamic));

    private static byte[] One(object value) =>
        value switch
        {
            string address => [.. new byte[12], .. Convert.FromHexString(address.AsSpan(2))],
            bool flag => Word(flag ? 1ul : 0),
            int number => Word((ulong)number),
            UInt256 number => Word(number),
            Hash256 hash => hash.ToArray(),
            byte[] bytes => [.. Word((ulong)bytes.Length), .. bytes, .. new byte[(32 - (bytes.Length % 32)) % 32]],
            object[] items => [.. Word((ulong)items.Length), .. Sequence(items)],
            Struct tuple => Sequence(tuple.Members),
            _ => throw new ArgumentException(string.Create(CultureInfo.InvariantCulture, $"{value}"), nameof(value)),
        };
}
