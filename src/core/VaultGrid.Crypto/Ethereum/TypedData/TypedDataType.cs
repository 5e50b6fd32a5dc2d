using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>A type of EIP-712: what JSON it takes, and the 32 bytes that stand for a value in its struct.</summary>
internal abstract class TypedDataType
{
    /// <summary>Reads a value and writes its 32 bytes.</summary>
    /// <exception cref="FormatException">The JSON is no value of this type.</exception>
    internal abstract AbiValue Read(JsonElement value, string name, Span<byte> word);

    /// <summary>What fits into one word.</summary>
    internal sealed class OneWord(AbiWord type) : TypedDataType
    {
        internal override AbiValue Read(JsonElement value, string name, Span<byte> word)
        {
            word.Clear();
            if (type == AbiWord.Address)
                WalletJson.Address(value, name).AsSpan().CopyTo(word[^EthereumAddress.Size..]);
            else if (type == AbiWord.Bool)
                word[^1] = WalletJson.Flag(value, name) ? (byte)1 : (byte)0;
            else if (type.IsNumber)
                ReadNumber(value, name, word);
            else
                ReadBytes(value, name, word);
            return new AbiValue.Word(word.ToArray(), type);
        }

        private void ReadNumber(JsonElement value, string name, Span<byte> word)
        {
            var (isNegative, magnitude) = WalletJson.Signed(value, name);
            magnitude.WriteBigEndian(word);
            if (isNegative)
                AbiWord.Negate(word);
            if (isNegative != (type.IsSigned && (word[0] & 0x80) != 0) || !type.Holds(word))
                throw new FormatException($"'{name}' doesn't fit into {(type.IsSigned ? "int" : "uint")}{type.Size * 8}");
        }

        private void ReadBytes(JsonElement value, string name, Span<byte> word)
        {
            var bytes = WalletJson.Bytes(value, name);
            if (bytes.Length != type.Size)
                throw new FormatException($"'{name}' has {bytes.Length} bytes, not {type.Size}");
            bytes.CopyTo(word);
        }
    }

    /// <summary><c>bytes</c> and <c>string</c>, for which their hash stands.</summary>
    internal sealed class Content(bool isText) : TypedDataType
    {
        internal override AbiValue Read(JsonElement value, string name, Span<byte> word)
        {
            var bytes = isText ? Encoding.UTF8.GetBytes(WalletJson.Text(value, name)) : WalletJson.Bytes(value, name);
            Keccak256.Hash(bytes, word);
            return new AbiValue.Content(bytes, isText);
        }
    }

    /// <summary>An array, for which the hash of its items' words stands.</summary>
    internal sealed class Array(TypedDataType item, int? length) : TypedDataType
    {
        internal override AbiValue Read(JsonElement value, string name, Span<byte> word)
        {
            var items = WalletJson.Items(value, name);
            var count = value.GetArrayLength();
            if (length is { } expected && count != expected)
                throw new FormatException($"'{name}' has {count} items, not {expected}");

            var words = new byte[count * AbiWord.Length];
            var values = new AbiValue[count];
            foreach (var (place, each) in items.Index())
                values[place] = item.Read(each, name, words.AsSpan(place * AbiWord.Length, AbiWord.Length));
            Keccak256.Hash(words, word);
            return new AbiValue.List(values);
        }
    }
}
