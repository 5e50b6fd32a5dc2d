using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>The modules' sections in one part of a state: one value of each registered type. Immutable.</summary>
/// <remarks>A type that wasn't registered can be neither read nor set: the next start would not load it.</remarks>
internal sealed class ModuleSections<TSection>(ImmutableArray<TSection> all) : IEquatable<ModuleSections<TSection>>
    where TSection : class, IModuleSection
{
    /// <summary>All of them, in the order of their registration.</summary>
    public ImmutableArray<TSection> All => all;

    /// <summary>True where none has anything to store.</summary>
    public bool IsEmpty => all.All(section => section.IsEmpty);

    public T Get<T>()
        where T : TSection => (T)all[IndexOf(typeof(T))];

    /// <summary>The same with one section's next content.</summary>
    public ModuleSections<TSection> With(TSection next) => new(all.SetItem(IndexOf(next.GetType()), next));

    /// <summary>True where both hold the same objects: the vault sees by this, without encoding them, that nothing changed.</summary>
    public bool Equals(ModuleSections<TSection>? other) =>
        other is not null && (all == other.All || all.SequenceEqual(other.All, ReferenceEquals));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ModuleSections<TSection>);

    /// <inheritdoc/>
    public override int GetHashCode() => all.Length;

    private int IndexOf(Type type)
    {
        for (var i = 0; i < all.Length; i++)
        {
            if (all[i].GetType() == type)
                return i;
        }

        throw new InvalidOperationException($"{type.Name} is not registered as a section of the store.");
    }
}
