using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks one enclave, the dealer, to share an existing key among holders: it becomes a shared <c>ecdsa</c> key with the same addresses
/// (docs/more/keys.md). Approved by the administrators pinned at provisioning and, if the grid has the key, by that key's quorum too. No
/// passkey counts. The request is for the clusters of the holders and of the old key.
/// </summary>
public sealed record ImportKeyRequest : Request, ISharedKeyBirth
{
    internal const string Name = "import-key";

    /// <summary>A request made here.</summary>
    public ImportKeyRequest() { }

    [SetsRequiredMembers]
    internal ImportKeyRequest(DocumentReader reader)
        : base(reader, RequestScope.OneOrSeveral)
    {
        KeyId = reader.Parsed<KeyId>("keyId", KeyId.TryParse);
        Holders = RequestMembers.Holders(reader);
        Devices = NamedDevices.Read(reader, reader.Failed ? 0 : Holders.Nodes.Length);
        FirstPolicy = reader.Hash("firstPolicy");
        Account = reader.Parsed<ExtendedPublicKey>("account", TryParseAccount);
        Path = reader.Path("path");
        Source = ImportSource.From(reader);
        if (reader.Text("kind") != Kind.Name())
            reader.Fail($"member 'kind' of an import is '{Kind.Name()}'");

        // A birth replaces nothing, and says so.
        if (reader.HashOrNone("replaces") is not null)
            reader.Fail("member 'replaces' of a key's creation is 'none'");
        if (!reader.Failed && Fault() is { } fault)
            reader.Fail(fault);
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <inheritdoc/>
    public required KeyId KeyId { get; init; }

    /// <summary>Always <see cref="KeyKind.Ecdsa"/>.</summary>
    public KeyKind Kind => KeyKind.Ecdsa;

    /// <inheritdoc/>
    public required HolderSet Holders { get; init; }

    /// <summary>The device key of each of <see cref="Holders"/>. Shares go to no other.</summary>
    public required NamedDevices Devices { get; init; }

    /// <inheritdoc/>
    public required Hash256 FirstPolicy { get; init; }

    /// <summary>The extended public key of what is imported. Its key and chain code become those of the new key's <c>m</c>.</summary>
    public required ExtendedPublicKey Account { get; init; }

    /// <summary>The account's path in the old key or wallet; <c>m</c> for a whole key.</summary>
    public required DerivationPath Path { get; init; }

    /// <summary>Where the private key comes from.</summary>
    public required ImportSource Source { get; init; }

    /// <summary>The nodes that touch the old key, in order, with their device keys. The last is the dealer.</summary>
    public IReadOnlyList<(NodeId Node, Hash256 Device)> Exporters =>
        Source switch
        {
            ImportSource.InGrid held => [.. held.Nodes.Zip(held.Devices.Keys)],
            ImportSource.Outside outside => [(outside.Dealer, Devices.Keys[Holders.Nodes.IndexOf(outside.Dealer)])],
            _ => throw new InvalidOperationException("An unlisted source."),
        };

    /// <summary>The origin that the new key's birth record has.</summary>
    public ImportOrigin Origin => new((Source as ImportSource.InGrid)?.Key, Path);

    /// <summary>Seals a key from outside into the request. Do it last: the box opens for exactly this request, and for no other.</summary>
    /// <param name="key">The private key of <see cref="Account"/>; stays the caller's.</param>
    /// <param name="wrapKey">The dealer's wrap key for <see cref="KeyId"/>. Verify it first: its owner gets the key.</param>
    /// <exception cref="InvalidOperationException">The source is not <see cref="ImportSource.Outside"/>.</exception>
    public ImportKeyRequest WithSealedKey(PrivateKey key, P256PublicKey wrapKey)
    {
        ArgumentNullException.ThrowIfNull(key);
        var header = BoxHeader();
        Span<byte> scalar = stackalloc byte[PrivateKey.Length];
        try
        {
            key.CopyTo(scalar);
            return WithBox(SealedBox.Seal(wrapKey, header, header, scalar));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(scalar);
        }
    }

    /// <summary>The data that a sealed key is bound to: the hash of the request with a box of zeros, behind a tag.</summary>
    /// <exception cref="InvalidOperationException">The source is not <see cref="ImportSource.Outside"/>.</exception>
    public byte[] BoxHeader() =>
        Tagged.Statement("imported-key", RequestDocument.Of(WithBox(new byte[ImportSource.Outside.BoxLength])).Hash.AsSpan());

    internal override RequestRow Row =>
        new(Key: Origin.Key, NewKey: KeyId, NewHolders: Holders, Document: new(DocumentKind.Policy, FirstPolicy));

    internal override void WriteMembers(CanonicalWriter writer)
    {
        NamedDevices
            .Write(writer, Devices)
            .Add("keyId", KeyId)
            .Add("kind", Kind.Name())
            .AddHolders(Holders)
            .Add("firstPolicy", FirstPolicy)
            .Add("account", Account)
            .Add("path", Path)
            .Add("replaces", (Hash256?)null);
        Source.WriteMembers(writer);
    }

    private static bool TryParseAccount(string text, [NotNullWhen(true)] out ExtendedPublicKey? account) =>
        ExtendedPublicKey.Parse(text).Is(out account, out _);

    private ImportKeyRequest WithBox(byte[] box) =>
        Source is ImportSource.Outside outside
            ? this with
            {
                Source = outside with { Box = box },
            }
            : throw new InvalidOperationException("Only a key from outside is sealed into its request.");

    private string? Fault()
    {
        // It destroys the wrap key as it stores its share.
        if (Source is ImportSource.Outside outside && !Holders.Contains(outside.Dealer))
            return "the dealer of a key from outside must be one of the holders";
        var named = Holders.Nodes.Zip(Devices.Keys).Union(Exporters).ToList();
        if (named.DistinctBy(each => each.Item1).Count() != named.Count)
            return "a node must have the same device key as holder and as exporter";
        return named.TrueForAll(each => IsFor(each.Item1.Cluster)) ? null : "the request must be for the clusters of all its nodes";
    }
}
