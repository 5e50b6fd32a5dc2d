using System.Globalization;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>The structs that typed data defines for itself, checked: every type is known, and none holds itself.</summary>
internal sealed class TypedDataTypes
{
    private const int MaxStructs = 100;
    private const int MaxMembers = 200;

    /// <summary>Orders in bulk are trees of arrays in arrays, up to 24 deep.</summary>
    private const int MaxArrayDepth = 32;

    private readonly Dictionary<string, TypedDataStruct> _structs = new(StringComparer.Ordinal);

    internal TypedDataTypes(JsonElement types)
    {
        var given = WalletJson.Members(types, "types");
        if (given.Count > MaxStructs)
            throw new FormatException($"'types' has more than {MaxStructs} structs");
        foreach (var name in given.Keys)
        {
            if (AbiWord.Of(name) is not null || name is "bytes" or "string")
                throw new FormatException($"'{name}' is a type of its own and can't be a struct");
            _structs.Add(TypedDataName.OfStruct(name), new TypedDataStruct(name));
        }

        foreach (var (name, members) in given)
            AddMembers(_structs[name], members);
        var finite = new HashSet<TypedDataStruct>();
        foreach (var type in _structs.Values)
            CheckFinite(type, finite, []);
    }

    internal TypedDataStruct? Find(string name) => _structs.GetValueOrDefault(name);

    /// <summary>The structs that no other one uses, less the domain's.</summary>
    internal List<TypedDataStruct> Unused()
    {
        var used = _structs.Values.SelectMany(type => type.Members).Select(member => member.Struct).ToHashSet();
        return [.. _structs.Values.Where(type => type.Name != TypedDataDomain.TypeName && !used.Contains(type))];
    }

    private void AddMembers(TypedDataStruct type, JsonElement members)
    {
        foreach (var json in WalletJson.Items(members, type.Name))
        {
            var member = WalletJson.Members(json, type.Name);
            if (member.Count != 2 || !member.TryGetValue("name", out var name) || !member.TryGetValue("type", out var typeName))
                throw new FormatException($"a member of {type.Name} has not exactly a name and a type");
            Add(type, TypedDataName.OfMember(WalletJson.Text(name, "name")), WalletJson.Text(typeName, "type"));
        }
    }

    internal void Add(TypedDataStruct type, string name, string typeName)
    {
        if (type.Members.Count == MaxMembers)
            throw new FormatException($"{type.Name} has more than {MaxMembers} members");
        if (type.Members.Any(member => member.Name == name))
            throw new FormatException($"{type.Name} has two members '{name}'");
        var innermost = typeName.IndexOf('[', StringComparison.Ordinal) is >= 0 and var bracket ? typeName[..bracket] : typeName;
        var found = Find(innermost);
        var label = $"{TypedDataName.Shown(type.Name)}.{TypedDataName.Shown(name)}";

        // In the text of the types, the first space ends a member's type.
        if (innermost.Contains(' ', StringComparison.Ordinal))
            throw new FormatException($"'{label}' has a type with a space in its name, which could be read as part of the member's name");
        if (found is null && innermost is "uint" or "int")
            throw new FormatException(
                $"'{label}' has the type '{innermost}', which 'types' doesn't define, "
                    + $"and libraries hash in different ways; write {innermost}256"
            );
        TypedDataType item = innermost switch
        {
            "string" => new TypedDataType.Content(isText: true),
            "bytes" => new TypedDataType.Content(isText: false),
            _ when AbiWord.Of(innermost) is { } word => new TypedDataType.OneWord(word),
            _ => found ?? throw new FormatException($"'{label}' has the type '{WalletJson.Shown(typeName)}', which 'types' doesn't define"),
        };
        type.Add(new TypedDataStruct.Member(name, typeName, Arrays(item, typeName[innermost.Length..], typeName), found, label));
    }

    // "[3][]" after a type: an array of any length of arrays of three.
    private static TypedDataType Arrays(TypedDataType item, string brackets, string typeName)
    {
        var depth = 0;
        while (brackets.Length > 0)
        {
            var end = brackets.IndexOf(']', StringComparison.Ordinal);
            var digits = brackets[0] == '[' && end > 0 ? brackets[1..end] : "?";
            var isSized = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var length) && digits[0] != '0';
            if ((digits.Length > 0 && !isSized) || ++depth > MaxArrayDepth)
                throw new FormatException($"'{WalletJson.Shown(typeName)}' is not a type");
            item = new TypedDataType.Array(item, isSized ? length : null);
            brackets = brackets[(end + 1)..];
        }

        return item;
    }

    private static void CheckFinite(TypedDataStruct type, HashSet<TypedDataStruct> finite, HashSet<TypedDataStruct> above)
    {
        if (finite.Contains(type))
            return;
        if (!above.Add(type))
            throw new FormatException($"{type.Name} holds itself");
        foreach (var member in type.Members)
        {
            if (member.Struct is { } inner)
                CheckFinite(inner, finite, above);
        }

        above.Remove(type);
        finite.Add(type);
    }
}
