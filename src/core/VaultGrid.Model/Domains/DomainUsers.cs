using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>A user of a Domain.</summary>
/// <param name="Key">The hash of the key in the user's certificate (<see cref="CertificateKey.Hash"/>).</param>
/// <param name="Operations">What the user may do: at least one operation, and not <see cref="DomainOperations.Create"/>.</param>
public readonly record struct DomainUser(Hash256 Key, DomainOperations Operations);

/// <summary>
/// The keys that may use a Domain. The list takes the place of certificates' claims, so no CA can let anybody in. Equal by content.
/// </summary>
public sealed class DomainUsers : IEquatable<DomainUsers>
{
    /// <summary>The most users of one Domain.</summary>
    public const int Limit = 256;

    /// <summary>Everything that a user can be permitted.</summary>
    public const DomainOperations AllOperations = DomainOperations.All & ~DomainOperations.Create;

    private DomainUsers(ImmutableArray<DomainUser> all) => All = all;

    /// <summary>The users, in the order of their keys' hashes.</summary>
    public ImmutableArray<DomainUser> All { get; }

    /// <summary>Makes a list, in which somebody must be permitted to rotate; else <c>input.malformed</c>.</summary>
    public static Outcome<DomainUsers> Of(params IEnumerable<DomainUser> users)
    {
        ImmutableArray<DomainUser> sorted = [.. users.Order(Comparer<DomainUser>.Create(Compare))];
        return Fault(sorted) is { } fault ? new Refusal(RefusalCode.InputMalformed, fault) : new DomainUsers(sorted);
    }

    /// <summary>True if the list permits this key all of these operations.</summary>
    public bool Permit(Hash256 key, DomainOperations operations) =>
        operations != DomainOperations.None && All.Any(user => user.Key == key && user.Operations.HasFlag(operations));

    /// <inheritdoc/>
    public bool Equals(DomainUsers? other) => other is not null && All.SequenceEqual(other.All);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as DomainUsers);

    /// <inheritdoc/>
    public override int GetHashCode() => All.Aggregate(0, HashCode.Combine);

    internal static WireWriter Write(WireWriter writer, DomainUsers? users) =>
        users is null ? writer : writer.List(users.All, (to, user) => to.Hash(user.Key).U8((byte)user.Operations));

    internal static DomainUsers Read(ref WireReader reader)
    {
        ImmutableArray<DomainUser> users =
        [
            .. reader.List(Limit, (ref WireReader from) => new DomainUser(from.Hash(), (DomainOperations)from.U8())),
        ];
        if (Fault(users) is { } fault)
            reader.Fail(fault);
        return new DomainUsers(users);
    }

    private static int Compare(DomainUser one, DomainUser other) => one.Key.AsSpan().SequenceCompareTo(other.Key.AsSpan());

    private static string? Fault(ImmutableArray<DomainUser> users)
    {
        if (users.Length > Limit)
            return $"a Domain lists at most {Limit} users, not {users.Length}";
        if (users.Zip(users.Skip(1)).Any(pair => Compare(pair.First, pair.Second) >= 0))
            return "a Domain lists each user's key once, in order";
        if (users.Any(user => user.Operations == DomainOperations.None || (user.Operations & ~AllOperations) != 0))
            return "a user is permitted one or more of encrypt, decrypt, sign and rotate";
        return users.Any(user => user.Operations.HasFlag(DomainOperations.Rotate))
            ? null
            : "at least one user must be permitted to rotate, or nobody could ever change the list";
    }
}
