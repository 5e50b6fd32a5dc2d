using System.Collections.Immutable;
using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What a power failure leaves of an enclave's journals: each as it was when the enclave last synchronised it (eng/guards has the tests'
/// copy of the enclave tell).
/// </summary>
internal sealed class SimulatedDisk(string folder)
{
    [ThreadStatic]
    private static SimulatedDisk? _current;

    private readonly List<ImmutableDictionary<string, byte[]>> _durable =
    [
        [],
    ];

    static SimulatedDisk() =>
        typeof(EnclaveCore)
            .Assembly.GetType("VaultGrid.Watched.Guards", throwOnError: true)!
            .GetField("Synced")!
            .SetValue(null, (Action<object>)(file => _current?.Keep((SafeFileHandle)file)));

    /// <summary>How often a journal was synchronised.</summary>
    public int Writes => _durable.Count - 1;

    /// <summary>Has this thread do something on this disk.</summary>
    public T Under<T>(Func<T> act)
    {
        _current = this;
        using (new Moment(() => _current = null))
            return act();
    }

    /// <summary>The power has failed after so many <see cref="Writes"/>; the enclave must be stopped.</summary>
    public void Fail(int after)
    {
        _durable.RemoveRange(after + 1, Writes - after);
        foreach (var file in Directory.GetFiles(folder))
            File.WriteAllBytes(file, _durable[after].GetValueOrDefault(Path.GetFileName(file), []));
    }

    private void Keep(SafeFileHandle file)
    {
        var name = File.ResolveLinkTarget($"/proc/self/fd/{file.DangerousGetHandle()}", returnFinalTarget: false)!.Name;
        if (!File.Exists(Path.Combine(folder, name)))
            return;
        var content = new byte[RandomAccess.GetLength(file)];
        Assert.Equal(content.Length, RandomAccess.Read(file, content, 0));
        _durable.Add(_durable[^1].SetItem(name, content));
    }
}
