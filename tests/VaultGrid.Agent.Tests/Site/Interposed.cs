using System.Reflection;

namespace VaultGrid.Agent.Tests;

/// <summary>Stands between a client and the real grid, and changes answers as a hostile relay could.</summary>
/// <remarks>Not sealed: <see cref="DispatchProxy"/> derives from it.</remarks>
public class Interposed : DispatchProxy
{
    private object _real = null!;
    private string _method = "";
    private Func<object, object> _change = null!;

    /// <summary>Changes what one method returns. The real one is called first.</summary>
    public static TGrid Changing<TGrid, TResult>(TGrid real, string method, Func<TResult, TResult> change)
        where TGrid : class
    {
        var proxy = Create<TGrid, Interposed>();
        var self = (Interposed)(object)proxy;
        (self._real, self._method, self._change) = (real, method, result => change((TResult)result)!);
        return proxy;
    }

    /// <summary>Changes the answers of one call.</summary>
    public static TGrid Answering<TGrid, T>(TGrid real, string method, Func<Outcome<T>, Outcome<T>> change)
        where TGrid : class
        where T : notnull => Changing<TGrid, Task<Outcome<T>>>(real, method, async answer => change(await answer));

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        var result = targetMethod!.Invoke(_real, args);
        return targetMethod.Name == _method ? _change(result!) : result;
    }
}
