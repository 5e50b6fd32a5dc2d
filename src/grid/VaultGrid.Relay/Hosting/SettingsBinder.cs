using System.ComponentModel;

namespace VaultGrid.Relay;

/// <summary>
/// Binds sections of a server's configuration. The messages of .NET's binder and of Npgsql quote what they can't read, which may be a URL
/// with a provider's key or a connection string. So they are never passed on: the setting is found here, and named with what it takes.
/// </summary>
public static class SettingsBinder
{
    /// <summary>Reads a section; a missing one gives the defaults.</summary>
    /// <param name="section">The section.</param>
    /// <param name="refusesUnknown">Whether a name that <typeparamref name="T"/> doesn't have is a mistake.</param>
    /// <returns>The settings, or <see cref="RefusalCode.InputMalformed"/> with one sentence that names the wrong setting.</returns>
    public static Outcome<T> Bind<T>(IConfigurationSection section, bool refusesUnknown = true)
        where T : class, new()
    {
        ArgumentNullException.ThrowIfNull(section);
        try
        {
            return section.Get<T>(binder => binder.ErrorOnUnknownConfiguration = refusesUnknown) ?? new T();
        }
        catch (Exception fault) when (fault is InvalidOperationException or NotSupportedException or ArgumentException)
        {
            var sentence = FaultOf(section, typeof(T), refusesUnknown) ?? $"{PathOf(section)} has a setting of the wrong form";
            return new Refusal(RefusalCode.InputMalformed, sentence);
        }
    }

    private static string? FaultOf(IConfigurationSection section, Type declared, bool refusesUnknown)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (TypeDescriptor.GetConverter(type) is var converter && converter.CanConvertFrom(typeof(string)))
        {
            if (section.GetChildren().Any())
                return $"{PathOf(section)} is {Expected(type)}, not an object or a list";
            var isUnset = section.Value is null || (section.Value.Length == 0 && type != declared);
            if (isUnset || Converts(converter, section.Value!))
                return null;
            return $"{SettingsText.Quoted(section.Value) ?? "the value"} at '{PathOf(section)}' is not {Expected(type)}";
        }

        if (section.Value is { Length: > 0 })
            return $"{PathOf(section)} is {Expected(type)}, not a single value";
        return section
            .GetChildren()
            .Select(child => FaultOfChild(section, child, type, refusesUnknown))
            .FirstOrDefault(fault => fault is not null);
    }

    private static string? FaultOfChild(IConfigurationSection parent, IConfigurationSection child, Type type, bool refusesUnknown)
    {
        var childType = ItemOf(type)
            ?? Array.Find(type.GetProperties(), known => known.Name.Equals(child.Key, StringComparison.OrdinalIgnoreCase))?.PropertyType;
        if (childType is not null)
            return FaultOf(child, childType, refusesUnknown);
        return refusesUnknown ? $"{PathOf(child)} is no setting; {PathOf(parent)} has {NamesOf(type)}" : null;
    }

    private static bool Converts(TypeConverter converter, string value)
    {
        try
        {
            converter.ConvertFromInvariantString(value);
            return true;
        }
        catch (Exception fault) when (fault is FormatException or ArgumentException or OverflowException or NotSupportedException)
        {
            return false;
        }
    }

    private static string Expected(Type type) =>
        Type.GetTypeCode(type) switch
        {
            _ when type.IsEnum => $"one of {string.Join(", ", Enum.GetNames(type))}",
            _ when type == typeof(Uri) => "a URL",
            _ when type == typeof(TimeSpan) => "a duration such as 00:00:15 or 7.00:00:00",
            _ when type == typeof(DateTimeOffset) => "a time such as 2026-01-31T00:00:00Z",
            TypeCode.String => "a text",
            TypeCode.Boolean => "true or false",
            TypeCode.Single or TypeCode.Double or TypeCode.Decimal => "a number such as 1.5",
            not TypeCode.Object => "a whole number in the setting's range",
            _ when ItemOf(type) is { } item =>
                $"{(type.GenericTypeArguments.Length == 2 ? "an object of named entries" : "a list")}, each {Expected(item)}",
            _ => $"an object with {NamesOf(type)}",
        };

    // The type of a list's items, or of a dictionary's values.
    private static Type? ItemOf(Type type) => type.IsArray ? type.GetElementType() : type.GenericTypeArguments.LastOrDefault();

    private static string NamesOf(Type type) =>
        string.Join(
            ", ",
            type.GetProperties().Where(known => known.CanWrite || !known.PropertyType.IsValueType).Select(known => known.Name)
        );

    private static string PathOf(IConfigurationSection section) => SettingsText.ShownPath(section.Path);
}
