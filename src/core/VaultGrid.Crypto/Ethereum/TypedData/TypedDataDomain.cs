using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>For whom typed data is signed (EIP-712): what isn't there isn't signed either.</summary>
public sealed class TypedDataDomain
{
    internal const string TypeName = "EIP712Domain";

    // The order in which EIP-712 has them.
    private static readonly (string Name, string Type)[] Known =
    [
        ("name", "string"),
        ("version", "string"),
        ("chainId", "uint256"),
        ("verifyingContract", "address"),
        ("salt", "bytes32"),
    ];

    private readonly Dictionary<string, AbiValue> _members;

    private TypedDataDomain(AbiValue.List members, Hash256 separator) =>
        (_members, Separator) = (
            members.Names!.Zip(members.Values).ToDictionary(member => member.First, member => member.Second, StringComparer.Ordinal),
            separator
        );

    /// <summary>The name of the application or protocol.</summary>
    public string? Name => _members.TryGetValue("name", out var name) ? Encoding.UTF8.GetString(name.Bytes.Span) : null;

    /// <summary>The version of the domain.</summary>
    public string? Version => _members.TryGetValue("version", out var version) ? Encoding.UTF8.GetString(version.Bytes.Span) : null;

    /// <summary>The chain; null where the signature is good on every chain.</summary>
    public UInt256? ChainId => _members.TryGetValue("chainId", out var chain) ? chain.Number : null;

    /// <summary>The contract that will check the signature.</summary>
    public EthereumAddress? VerifyingContract => _members.TryGetValue("verifyingContract", out var contract) ? contract.Address : null;

    /// <summary>Bytes that tell domains apart. Some contracts put the chain here.</summary>
    public Hash256? Salt => _members.TryGetValue("salt", out var salt) ? new Hash256(((AbiValue.Word)salt).Value.Span) : null;

    /// <summary>The hash of it all.</summary>
    public Hash256 Separator { get; }

    /// <summary>Each member that is there, as text in ASCII.</summary>
    public IEnumerable<SummaryLine> Lines => _members.Select(member => new SummaryLine($"domain {member.Key}", member.Value.ToString()!));

    /// <summary>The type that EIP-712 gives a member of a domain; null for a member that it doesn't have.</summary>
    internal static string? TypeOf(string member) => Array.Find(Known, known => known.Name == member).Type;

    internal static TypedDataDomain Read(TypedDataTypes types, JsonElement json)
    {
        var type = types.Find(TypeName) ?? Implied(types, json);
        foreach (var member in type.Members)
        {
            if (!Known.Contains((member.Name, member.TypeName)))
                throw new FormatException($"'{WalletJson.Shown($"{member.TypeName} {member.Name}")}' is no member of a domain");
        }

        var (values, words) = type.ReadMembers(json, "domain");
        return new TypedDataDomain(values, new Hash256(Keccak256.Hash([.. type.Hash.AsSpan(), .. words])));
    }

    // Libraries leave the domain's type out and take the members that are there.
    private static TypedDataStruct Implied(TypedDataTypes types, JsonElement json)
    {
        var given = WalletJson.Members(json, "domain");
        var type = new TypedDataStruct(TypeName);
        foreach (var (name, typeName) in Known)
        {
            if (given.ContainsKey(name))
                types.Add(type, name, typeName);
        }

        return type;
    }
}
