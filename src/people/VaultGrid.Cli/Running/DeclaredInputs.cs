using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace VaultGrid.Cli.Running;

/// <summary>
/// Finds the arguments, options and groups that an object has in read-only fields and get-only properties, alone or in lists. They come in
/// the order of their declaration, a base class's first.
/// </summary>
internal static class DeclaredInputs
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // The attribute, here and on the owners' base classes, keeps the fields in a trimmed or native program.
    public static List<Symbol> Of(object owner, [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.AllFields)] Type type)
    {
        if (type == typeof(LeafCommand) || type == typeof(OptionGroup))
            return [];
        var found = Of(owner, type.BaseType!);

        // Since .NET 7 fields come in the order of the metadata, which is that of the source.
        foreach (var field in type.GetFields(Own))
        {
            if (!field.IsInitOnly)
                continue;
            if (field.GetValue(owner) is { } value)
                Add(value, found);
            else if (field.FieldType.IsAssignableTo(typeof(Symbol)) || field.FieldType.IsAssignableTo(typeof(OptionGroup)))
                throw new InvalidOperationException($"{type.Name}.{field.Name} needs an initializer: a constructor sets it too late.");
        }

        return found;
    }

    private static void Add(object value, List<Symbol> found)
    {
        switch (value)
        {
            case Option or Argument:
                found.Add((Symbol)value);
                break;
            case OptionGroup group:
                found.AddRange(group.Symbols);
                break;
            case IEnumerable<Option> or IEnumerable<Argument> or IEnumerable<OptionGroup>:
                foreach (var item in (IEnumerable<object>)value)
                    Add(item, found);
                break;
        }
    }
}
