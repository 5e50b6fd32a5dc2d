using System.Collections.Immutable;
using System.Reflection;

namespace VaultGrid.Enclave.Tests;

/// <summary>Makes up messages by the constructors of their types: any value that the type can hold, sensible or not.</summary>
internal static class MadeUp
{
    private const int Deepest = 6;

    /// <summary>A value; null where the type is not made of what can be made up.</summary>
    public static object? Of(Type type, Random random, int depth = 0)
    {
        if (depth > Deepest || type.ContainsGenericParameters || type.IsByRefLike)
            return null;
        if (Simple(type, random) is { } simple)
            return simple;
        if (Nullable.GetUnderlyingType(type) is { } inner)
            return random.Next(2) == 0 ? null : Of(inner, random, depth + 1);
        if (ItemOf(type) is { } item)
            return ListOf(type, item, random, depth);
        if (type.IsAbstract)
            return
                type
                    .Assembly.GetTypes()
                    .Where(type.IsAssignableFrom)
                    .Where(one => !one.IsAbstract && !one.ContainsGenericParameters)
                    .ToArray()
                    is { Length: > 0 } kinds
                ? Of(kinds[random.Next(kinds.Length)], random, depth + 1)
                : null;
        var constructor = type.GetConstructors().MaxBy(one => one.GetParameters().Length);
        if (constructor is null || (constructor.GetParameters().Length == 0 && type.GetProperties().Length > 0))
            return ByProperties(type, random, depth);
        var values = constructor
            .GetParameters()
            .Select(parameter => IsOptional(parameter) && random.Next(2) == 0 ? null : Of(parameter.ParameterType, random, depth + 1))
            .ToArray();
        if (constructor.GetParameters().Zip(values).Any(pair => pair.Second is null && !IsOptional(pair.First)))
            return null;
        try
        {
            return constructor.Invoke(values);
        }
        catch (TargetInvocationException)
        {
            return null;
        }
    }

    // Records with properties that have to be set.
    private static object? ByProperties(Type type, Random random, int depth)
    {
        if (type.GetConstructor([]) is not { } constructor)
            return null;
        var value = constructor.Invoke([]);
        foreach (var property in type.GetProperties().Where(property => property.SetMethod is not null))
        {
            if (Of(property.PropertyType, random, depth + 1) is { } made)
                property.SetValue(value, made);
            else if (
                Nullable.GetUnderlyingType(property.PropertyType) is null
                && new NullabilityInfoContext().Create(property).WriteState != NullabilityState.Nullable
            )
                return null;
        }

        return value;
    }

    private static bool IsOptional(ParameterInfo parameter) =>
        Nullable.GetUnderlyingType(parameter.ParameterType) is not null
        || new NullabilityInfoContext().Create(parameter).ReadState == NullabilityState.Nullable;

    private static object? Simple(Type type, Random random)
    {
        byte[] Bytes(int length)
        {
            var bytes = new byte[length];
            random.NextBytes(bytes);
            return bytes;
        }

        if (type.IsEnum)
            return Enum.GetValues(type).GetValue(random.Next(Enum.GetValues(type).Length));
        if (type == typeof(bool))
            return random.Next(2) == 0;
        if (type == typeof(byte))
            return (byte)random.Next(random.Next(2) == 0 ? 5 : 256);
        if (type == typeof(int))
            return random.Next(1, 5);
        if (type == typeof(uint))
            return (uint)random.NextInt64(1, uint.MaxValue);
        if (type == typeof(ulong))
            return (ulong)random.NextInt64(1, long.MaxValue);
        if (type == typeof(string))
            return ((string[])["", "a", "sign", "grün", "0x12"])[random.Next(5)];
        if (type == typeof(DateTimeOffset))
            return DateTimeOffset.FromUnixTimeSeconds(random.NextInt64(0, 253_402_300_799));
        if (type == typeof(TimeSpan))
            return TimeSpan.FromSeconds(random.Next(1, 100_000));
        if (type == typeof(Guid))
            return new Guid(Bytes(16));
        if (type == typeof(ReadOnlyMemory<byte>))
            return new ReadOnlyMemory<byte>(Bytes(((int[])[0, 1, 16, 32, 65])[random.Next(5)]));
        if (type == typeof(Hash256))
            return new Hash256(Bytes(32));
        if (type == typeof(ClusterId))
            return new ClusterId((uint)random.Next(1, 9));
        if (type == typeof(NodeId))
            return new NodeId(new ClusterId((uint)random.Next(1, 9)), (uint)random.Next(1, 9));
        if (type == typeof(DerivationPath))
            return DerivationPath.Parse(((string[])["m", "m/0", "m/44'/60'/0'/0/7"])[random.Next(3)]).Value;
        if (type == typeof(KeyId))
            return KeyId.Parse(((string[])["treasury", "a", "cold-1"])[random.Next(3)]);
        return null;
    }

    private static Type? ItemOf(Type type) =>
        type switch
        {
            { IsArray: true } => type.GetElementType(),
            { IsGenericType: true }
                when type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>)
                    || type.GetGenericTypeDefinition() == typeof(ImmutableArray<>) => type.GetGenericArguments()[0],
            _ => null,
        };

    private static object? ListOf(Type type, Type item, Random random, int depth)
    {
        var items = Enumerable.Range(0, random.Next(4)).Select(_ => Of(item, random, depth + 1)).ToArray();
        if (items.Contains(null))
            return null;
        var array = Array.CreateInstance(item, items.Length);
        Array.Copy(items, array, items.Length);
        if (!type.IsGenericType || type.GetGenericTypeDefinition() != typeof(ImmutableArray<>))
            return array;
        return typeof(ImmutableArray)
            .GetMethods()
            .First(method => method.Name == nameof(ImmutableArray.Create) && method.GetParameters() is [{ ParameterType.IsArray: true }])
            .MakeGenericMethod(item)
            .Invoke(null, [array]);
    }
}
