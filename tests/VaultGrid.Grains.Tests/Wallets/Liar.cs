using System.Reflection;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Passes every call on, but for one member that has a fixed answer.</summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
internal class Liar : DispatchProxy
{
    private (object Honest, string Member, object Answer) _lie;

    public static T Of<T>(T honest, string member, object answer)
        where T : class
    {
        var proxy = Create<T, Liar>();
        ((Liar)(object)proxy)._lie = (honest, member, answer);
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
        targetMethod!.Name == _lie.Member ? _lie.Answer : targetMethod.Invoke(_lie.Honest, args);
}
