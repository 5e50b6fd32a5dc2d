using System.Globalization;

namespace VaultGrid.Client;

/// <summary>Names a key of any custody. <see cref="object.ToString"/> and <see cref="Parse"/> convert it to and from text.</summary>
public abstract record KeyReference
{
    private const string IsolatedPrefix = "isolated:";

    private KeyReference() { }

    /// <summary>
    /// Reads <c>NAME</c>, <c>CLUSTER/NAME</c>, a shared key's hash, a Domain's <c>ID</c> or <c>ID@VERSION</c>, or <c>isolated:NAME</c>.
    /// </summary>
    /// <returns>The reference, or <c>input.malformed</c>.</returns>
    public static Outcome<KeyReference> Parse(string? text)
    {
        // A Domain's id can be a valid name too; a key of such a name is reached as CLUSTER/NAME.
        if (DomainId.TryParse(text, out var domain))
            return new OfDomain(domain);
        if (text?.Split('@') is [var id, var version] && DomainId.TryParse(id, out domain) && VersionOf(version) is > 0 and var master)
            return new OfDomain(domain) { Master = master };
        if (Hash256.TryParse(text, out var hash))
            return new Shared(hash);
        if (KeyId.TryParse(text, out var name))
            return new Named(name);
        if (text?.Split('/') is [var left, var right] && ClusterId.TryParse(left, out var cluster) && KeyId.TryParse(right, out name))
            return new Named(name, cluster);
        if (text?.Length > IsolatedPrefix.Length && text.StartsWith(IsolatedPrefix, StringComparison.Ordinal))
            return new Isolated(text[IsolatedPrefix.Length..]);
        return new Refusal(
            RefusalCode.InputMalformed,
            $"'{text}' is not a key: expected a name, CLUSTER/NAME, the hash of a shared key or the id of a Domain"
        );
    }

    private static uint VersionOf(string text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var version) ? version : 0;

    /// <summary>A key by its name: <c>1/treasury</c>, or <c>treasury</c> if only one key has that name.</summary>
    /// <param name="Name">The name.</param>
    /// <param name="Cluster">A cluster that holds the key or a share of it; null for any.</param>
    public sealed record Named(KeyId Name, ClusterId? Cluster = null) : KeyReference
    {
        /// <inheritdoc/>
        public override string ToString() => Cluster is { } cluster ? $"{cluster}/{Name}" : Name.ToString();
    }

    /// <summary>A shared key by the hash of its creation record. A grid can't substitute another key for it.</summary>
    /// <param name="Hash">The hash.</param>
    public sealed record Shared(Hash256 Hash) : KeyReference
    {
        /// <inheritdoc/>
        public override string ToString() => Hash.ToString();
    }

    /// <summary>A master key of a Domain.</summary>
    /// <param name="Id">The Domain.</param>
    public sealed record OfDomain(DomainId Id) : KeyReference
    {
        /// <summary>The version of a key pair; 0 for the newest.</summary>
        public uint Master { get; init; }

        /// <inheritdoc/>
        public override string ToString() => Master == 0 ? Id.ToString() : $"{Id}@{Master}";
    }

    /// <summary>A user's key on isolated nodes: <c>isolated:savings</c>.</summary>
    /// <param name="Name">The name.</param>
    public sealed record Isolated(string Name) : KeyReference
    {
        /// <inheritdoc/>
        public override string ToString() => IsolatedPrefix + Name;
    }
}
