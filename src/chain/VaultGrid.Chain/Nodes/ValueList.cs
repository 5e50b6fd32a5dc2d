using System.Collections.ObjectModel;

namespace VaultGrid.Chain;

/// <summary>A list that equals another with the same items, so that the answers of two nodes can be compared as records.</summary>
internal sealed class ValueList<T>(IEnumerable<T> items) : ReadOnlyCollection<T>([.. items])
{
    public override bool Equals(object? obj) => obj is ValueList<T> other && this.SequenceEqual(other);

    public override int GetHashCode() => Count;
}
