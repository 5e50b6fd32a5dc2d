using System.Collections;
using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Counts the locked memory that something holds and has not wiped, through all that it refers to but what belongs to others: the enclave's
/// own keys, and the shares in force.
/// </summary>
internal static class HeldSecrets
{
    private static readonly Type[] OfOthers =
    [
        typeof(CeremonyParts),
        typeof(KnownPeers),
        typeof(RecipientGate),
        typeof(VaultKey),
        typeof(RoleCertificate),
        typeof(IDeviceKey),
        typeof(EnclaveClock),
    ];

    public static int In(object root)
    {
        var (seen, next, held) = (new HashSet<object>(ReferenceEqualityComparer.Instance), new Stack<object>([root]), 0);
        while (next.TryPop(out var one))
        {
            if (
                one is string or Delegate or Type
                || OfOthers.Any(type => type.IsInstanceOfType(one))
                || (!one.GetType().IsValueType && !seen.Add(one))
            )
                continue;
            if (one is SafeHandle { IsClosed: false } and not SafeFileHandle)
                held++;
            if (one is IDictionary map)
            {
                foreach (var value in map.Values)
                    Push(value);
                continue;
            }

            if (one is IEnumerable many)
            {
                if (one.GetType().GetElementType() is { IsPrimitive: true })
                    continue;
                foreach (var item in many)
                    Push(item);
                continue;
            }

            for (
                var type = one.GetType();
                type is not null && type.Namespace?.StartsWith(nameof(VaultGrid), StringComparison.Ordinal) == true;
                type = type.BaseType
            )
            {
                foreach (
                    var field in type.GetFields(
                        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly
                    )
                )
                    Push(field.GetValue(one));
            }
        }

        return held;

        void Push(object? value)
        {
            if (value is not null && !value.GetType().IsPrimitive && !value.GetType().IsEnum)
                next.Push(value);
        }
    }
}
