using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Typed data (EIP-712) as <c>eth_signTypedData_v4</c> takes it: <c>types, primaryType, domain, message</c>. Whatever stands in it is
/// signed; a member that no type has, or that is missing, is refused.
/// </summary>
public sealed class TypedData
{
    /// <summary>The longest text that is read, in bytes.</summary>
    public const int MaxLength = 256 * 1024;

    private static readonly string[] Parts = ["types", "primaryType", "domain", "message"];

    private TypedData(TypedDataDomain domain, TypedDataStruct type, AbiValue.List message, byte[] words)
    {
        (Domain, TypeName, TypeText, TypeHash, Message, EncodedMessage) = (
            domain,
            TypedDataName.Shown(type.Name),
            type.Text,
            type.Hash,
            message,
            words
        );
        Digest = new Hash256(
            Keccak256.Hash([0x19, 0x01, .. domain.Separator.AsSpan(), .. Keccak256.Hash([.. TypeHash.AsSpan(), .. words])])
        );
    }

    /// <summary>For whom it is signed.</summary>
    public TypedDataDomain Domain { get; }

    /// <summary>The name of the message's type, in ASCII; in quotes where it has spaces or other unusual characters.</summary>
    public string TypeName { get; }

    /// <summary>
    /// The message's type in words, with the types that it uses: <c>Mail(Person from,Person to,string contents)Person(…)</c>.
    /// </summary>
    public string TypeText { get; }

    /// <summary>The hash of <see cref="TypeText"/>, by which contracts know the message.</summary>
    public Hash256 TypeHash { get; }

    /// <summary>The members of the message, in the type's order.</summary>
    public AbiValue.List Message { get; }

    /// <summary>The same as they are signed: 32 bytes each, the hash of whatever is longer.</summary>
    public ReadOnlyMemory<byte> EncodedMessage { get; }

    /// <summary>What is signed.</summary>
    public Hash256 Digest { get; }

    /// <summary>Reads typed data.</summary>
    /// <param name="utf8">The JSON text.</param>
    /// <returns>
    /// The data, or <see cref="RefusalCode.InputMalformed"/> with the member that is wrong, or <see cref="RefusalCode.InputTooLarge"/>.
    /// </returns>
    public static Outcome<TypedData> Parse(ReadOnlyMemory<byte> utf8) =>
        WalletJson.Read(utf8, MaxLength, "typed data", RefusalCode.InputMalformed, Read);

    private static Outcome<TypedData> Read(JsonElement root)
    {
        var parts = WalletJson.Members(root, "typed data");
        foreach (var part in Parts)
        {
            if (!parts.ContainsKey(part))
                throw new FormatException(
                    $"'{part}' is missing: typed data has {string.Join(", ", Parts)}, as eth_signTypedData_v4 takes them (of ethers TypedDataEncoder.getPayload, of viem serializeTypedData)"
                );
        }

        if (parts.Keys.Except(Parts).FirstOrDefault() is { } other)
            throw new FormatException($"'{WalletJson.Shown(other)}' is not a member; known are {string.Join(", ", Parts)}");
        var types = new TypedDataTypes(parts["types"]);
        var name = WalletJson.Text(parts["primaryType"], "primaryType");
        if (name == TypedDataDomain.TypeName || types.Find(name) is not { } type)
            throw new FormatException($"'primaryType' is '{WalletJson.Shown(name)}', which 'types' doesn't define as a message");
        var (message, words) = type.ReadMembers(parts["message"], "message");
        return new TypedData(TypedDataDomain.Read(types, parts["domain"]), type, message, words);
    }
}
