using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>A struct of EIP-712. Its members are known once all structs are (<see cref="TypedDataTypes"/>).</summary>
internal sealed class TypedDataStruct(string name) : TypedDataType
{
    private readonly List<Member> _members = [];
    private Hash256? _hash;
    private string[]? _names;

    internal string Name => name;

    internal IReadOnlyList<Member> Members => _members;

    /// <summary>The type and those it uses, these by name: what <see cref="Hash"/> is the hash of.</summary>
    internal string Text
    {
        get
        {
            var used = new HashSet<TypedDataStruct>();
            Collect(used);
            used.Remove(this);
            return string.Concat([Own, .. used.OrderBy(type => type.Name, StringComparer.Ordinal).Select(type => type.Own)]);
        }
    }

    internal Hash256 Hash => _hash ??= new Hash256(Keccak256.Hash(Encoding.UTF8.GetBytes(Text)));

    private string Own => $"{Name}({string.Join(',', _members.Select(member => $"{member.TypeName} {member.Name}"))})";

    internal void Add(Member member) => _members.Add(member);

    internal override AbiValue Read(JsonElement value, string where, Span<byte> word)
    {
        var (values, words) = ReadMembers(value, where);
        Keccak256.Hash([.. Hash.AsSpan(), .. words], word);
        return values;
    }

    /// <summary>The members' values and their words. Every member has to be there, and no other.</summary>
    internal (AbiValue.List Values, byte[] Words) ReadMembers(JsonElement value, string where)
    {
        var given = WalletJson.Members(value, where);
        var words = new byte[_members.Count * AbiWord.Length];
        var values = new AbiValue[_members.Count];
        for (var place = 0; place < values.Length; place++)
        {
            var member = _members[place];
            if (!given.Remove(member.Name, out var json))
                throw new FormatException($"'{member.Label}' is missing");
            values[place] = member.Type.Read(json, member.Label, words.AsSpan(place * AbiWord.Length, AbiWord.Length));
        }

        return given.Count == 0
            ? (new AbiValue.List(values, _names ??= [.. _members.Select(member => TypedDataName.Shown(member.Name))]), words)
            : throw new FormatException(
                $"'{WalletJson.Shown(given.First().Key)}' is no member of {Name}: it would be shown and not signed"
            );
    }

    private void Collect(HashSet<TypedDataStruct> used)
    {
        if (!used.Add(this))
            return;
        foreach (var member in _members)
            member.Struct?.Collect(used);
    }

    /// <param name="Name">Its name.</param>
    /// <param name="TypeName">Its type as the struct's text has it.</param>
    /// <param name="Type">Its type.</param>
    /// <param name="Struct">The struct in it, where there is one.</param>
    /// <param name="Label">What messages call it.</param>
    internal sealed record Member(string Name, string TypeName, TypedDataType Type, TypedDataStruct? Struct, string Label);
}
