using System.Reflection;

namespace VaultGrid.Client.Tests;

/// <summary>A grid that answers every call to sign with its first answer: a valid signature of the key, over something else.</summary>
public class ReplayingGrid : DispatchProxy
{
    private static readonly string[] Signing =
    [
        nameof(IVaultGrid.ExecuteAsync),
        nameof(IVaultGrid.ExecuteApprovedAsync),
        nameof(ISharedKeyGrid.SignAsync),
        nameof(ITrustGrid.CallDomainAsync),
    ];

    private object _inner = null!;
    private Dictionary<MethodInfo, object?> _answers = null!;

    public static IVaultGrid Before(IVaultGrid grid) => (IVaultGrid)Wrap(typeof(IVaultGrid), grid, []);

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        var method = targetMethod!;
        if (_answers.TryGetValue(method, out var first))
            return first;
        var answer = method.Invoke(_inner, args);
        if (Signing.Contains(method.Name))
            _answers[method] = answer;
        return method.ReturnType.IsInterface ? Wrap(method.ReturnType, answer!, _answers) : answer;
    }

    private static ReplayingGrid Wrap(Type contract, object inner, Dictionary<MethodInfo, object?> answers)
    {
        var proxy = (ReplayingGrid)Create(contract, typeof(ReplayingGrid));
        (proxy._inner, proxy._answers) = (inner, answers);
        return proxy;
    }
}
