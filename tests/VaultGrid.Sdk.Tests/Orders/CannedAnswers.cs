using System.Reflection;

namespace VaultGrid.Sdk.Tests;

/// <summary>Implements an interface with one fixed answer for each member's name.</summary>
public class CannedAnswers : DispatchProxy
{
    private Dictionary<string, object> _answers = [];

    internal static T For<T>(Dictionary<string, object> answers)
        where T : class
    {
        var proxy = Create<T, CannedAnswers>();
        ((CannedAnswers)(object)proxy)._answers = answers;
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _answers[targetMethod!.Name];
}
