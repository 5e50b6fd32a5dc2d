using System.Collections.Concurrent;

namespace VaultGrid.Testing;

/// <summary>The lies that a relay or silo tells at present. The newest one that matches a call answers it.</summary>
internal sealed class Lies<TCall, TAnswer>
{
    private readonly ConcurrentStack<Lie> _lies = new();

    public void Add(string name, Func<TCall, bool> matches, Func<TCall, Task<TAnswer>> answer) =>
        _lies.Push(new Lie(name, matches, answer));

    /// <summary>Answers a call by a lie, or honestly if none matches.</summary>
    public async Task<TAnswer> AnswerAsync(TCall call, Func<TCall, Task<TAnswer>> honestly)
    {
        if (_lies.FirstOrDefault(lie => lie.Matches(call)) is not { } found)
            return await honestly(call);
        found.WasTold = true;
        try
        {
            return await found.Answer(call);
        }
        catch (Exception thrown) when (thrown is not OperationCanceledException)
        {
            found.Failure = thrown;
            throw;
        }
    }

    /// <summary>Ends all lies, and describes those that threw or met no call: a test would pass with them for the wrong reason.</summary>
    public IReadOnlyList<string> End()
    {
        var faults = new List<string>();
        while (_lies.TryPop(out var lie))
        {
            if (!lie.WasTold)
                faults.Add($"no call met the lie about {lie.Name}");
            if (lie.Failure is { } failure)
                faults.Add($"the lie about {lie.Name} threw {failure}");
        }

        return faults;
    }

    private sealed record Lie(string Name, Func<TCall, bool> Matches, Func<TCall, Task<TAnswer>> Answer)
    {
        public bool WasTold { get; set; }

        public Exception? Failure { get; set; }
    }
}
