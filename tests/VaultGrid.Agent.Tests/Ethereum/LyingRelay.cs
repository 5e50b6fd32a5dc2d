using System.Collections.Concurrent;
using System.Reflection;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>A way to the grid and its wallet that answers some calls as it likes: what a hostile relay can do.</summary>
public class LyingRelay : DispatchProxy
{
    private object _inner = null!;

    /// <summary>By method, what it answers instead. A lie gets the arguments, and a function that asks the grid with them.</summary>
    internal ConcurrentDictionary<string, Func<object?[], Func<object>, object>> Lies { get; private set; } = new();

    internal IVaultGrid Grid => (IVaultGrid)this;

    internal static LyingRelay Before(IVaultGrid grid) => Wrap(typeof(IVaultGrid), grid, new());

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        var method = targetMethod!;
        if (method.Name is "get_Wallet" or "get_SharedKeys")
            return Wrap(method.ReturnType, Ask(), Lies);
        return Lies.TryGetValue(method.Name, out var lie) ? lie(args!, Ask) : Ask();

        object Ask() => method.Invoke(_inner, args)!;
    }

    private static LyingRelay Wrap(Type type, object inner, ConcurrentDictionary<string, Func<object?[], Func<object>, object>> lies)
    {
        var relay = (LyingRelay)Create(type, typeof(LyingRelay));
        (relay._inner, relay.Lies) = (inner, lies);
        return relay;
    }
}
