using System.Globalization;
using System.Reflection;
using System.Text.Json.Serialization;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Engine.State;

/// <summary>A member of a stored object.</summary>
internal sealed record StateMember(string Key, FieldInfo Field, bool OmitsNull, bool IsDroppable)
{
    /// <summary>The members with an <c>[Id]</c>, in the order of their keys, base classes last.</summary>
    /// <remarks>
    /// A <c>[JsonIgnore]</c> property travels in messages and is not stored: older silos refuse state with a member that they don't know.
    /// With the condition <c>WhenWritingNull</c> it is stored where it has a value, so that they still read all other state.
    /// </remarks>
    /// <exception cref="NotSupportedException">Two members have the same id, or a property with an id is not automatic.</exception>
    public static IReadOnlyList<StateMember> Of(Type type)
    {
        var members = new List<StateMember>();
        var prefix = string.Empty;
        for (var level = type; level is not null && level != typeof(object) && level != typeof(ValueType); level = level.BaseType)
        {
            var declared = OfLevel(level).OrderBy(member => member.Id).ToArray();
            if (declared.DistinctBy(member => member.Id).Count() != declared.Length)
            {
                throw new NotSupportedException($"{level} gives two members the same [Id].");
            }

            members.AddRange(
                declared.Select(member => new StateMember(
                    prefix + member.Id.ToString(CultureInfo.InvariantCulture),
                    member.Field,
                    member.OmitsNull,
                    member.IsDroppable
                ))
            );
            prefix += "^";
        }

        return members;
    }

    private static IEnumerable<(uint Id, FieldInfo Field, bool OmitsNull, bool IsDroppable)> OfLevel(Type level)
    {
        const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        foreach (var field in level.GetFields(Declared))
        {
            if (field.GetCustomAttribute<IdAttribute>(inherit: false) is { } id)
            {
                yield return (id.Id, field, false, false);
            }
        }

        foreach (var property in level.GetProperties(Declared))
        {
            var ignored = property.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition;
            if (property.GetCustomAttribute<IdAttribute>(inherit: false) is { } id && ignored != JsonIgnoreCondition.Always)
            {
                yield return (
                    id.Id,
                    level.GetField($"<{property.Name}>k__BackingField", Declared)
                        ?? throw new NotSupportedException($"{level}.{property.Name} has an [Id] but is no automatic property."),
                    ignored == JsonIgnoreCondition.WhenWritingNull,
                    property.IsDefined(typeof(DroppableAttribute))
                );
            }
        }
    }
}
