using System.Collections;

namespace VaultGrid.Enclave.Tests;

/// <summary>Does something else before it hands the first item over.</summary>
internal sealed class PausingList<T>(IReadOnlyList<T> items, Action pause) : IReadOnlyList<T>
{
    public int Count => items.Count;

    public T this[int index] => items[index];

    public IEnumerator<T> GetEnumerator()
    {
        pause();
        return items.GetEnumerator();
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
