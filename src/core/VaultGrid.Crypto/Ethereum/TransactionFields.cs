namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Reads the fields of a transaction in order. The first fault is kept and everything after it reads as empty, so a decoder reads all
/// fields in one expression and asks once.
/// </summary>
internal sealed class TransactionFields(IReadOnlyList<RlpItem> items) : ITransactionFields
{
    private int _next;

    internal Refusal? Fault { get; private set; }

    public UInt256 Number(string name)
    {
        var bytes = Bytes(name).Span;
        if (bytes.Length > UInt256.Size)
            Fail($"{name} is longer than 32 bytes");
        else if (!bytes.IsEmpty && bytes[0] == 0)
            Fail($"{name} has a leading zero");
        else
            return UInt256.FromBigEndian(bytes);
        return default;
    }

    public ulong Small(string name)
    {
        if (Number(name).TryToUInt64(out var value))
            return value;
        Fail($"{name} is not below 2^64");
        return 0;
    }

    public EthereumAddress? Recipient()
    {
        var bytes = Bytes("to").Span;
        if (bytes.IsEmpty)
            return null;
        if (bytes.Length == EthereumAddress.Size)
            return new EthereumAddress(bytes);
        Fail($"to has {bytes.Length} bytes: 20, or none to create a contract");
        return null;
    }

    public ReadOnlyMemory<byte> Data() => Bytes("data");

    public IReadOnlyList<AccessListEntry> AccessList() => [.. Items("accessList").Select(AccessListEntry)];

    public IReadOnlyList<Hash256> Hashes(string name) => [.. Items(name).Select(item => Hash(item, name))];

    public IReadOnlyList<Eip7702Authorization> Authorizations()
    {
        var authorizations = new List<Eip7702Authorization>();
        foreach (var item in Items("authorizationList"))
        {
            if (Fault is not null)
                break;
            if (Authorization(item) is { } authorization)
                authorizations.Add(authorization);
        }

        return authorizations;
    }

    private Eip7702Authorization? Authorization(RlpItem item)
    {
        var fields = new TransactionFields(item is RlpItem.List { Items: { Count: 6 } six } ? six : []);
        var (chain, code, nonce) = (fields.Small("chainId"), fields.Recipient(), fields.Small("nonce"));
        var (parity, r, s) = (fields.Small("yParity"), fields.Number("r"), fields.Number("s"));
        if (fields.Fault is { } fault)
            Fail($"an authorisation: {fault.Detail}");
        else if (code is null)
            Fail("an authorisation has no address");
        else if (!TransactionDecoder.Signature(parity, r, s).Is(out var signature, out var refusal))
            Fail($"an authorisation: {refusal.Detail}");
        else
            return new Eip7702Authorization(chain, code.Value, nonce, signature);
        return null;
    }

    private AccessListEntry AccessListEntry(RlpItem item)
    {
        if (item is RlpItem.List { Items: [RlpItem.Bytes { Content.Length: EthereumAddress.Size } address, RlpItem.List keys] })
            return new AccessListEntry(
                new EthereumAddress(address.Content.Span),
                [.. keys.Items.Select(key => Hash(key, "a storage key"))]
            );
        Fail("an entry of accessList is not an address of 20 bytes and a list");
        return new AccessListEntry(default, []);
    }

    private Hash256 Hash(RlpItem item, string name)
    {
        if (item is RlpItem.Bytes { Content.Length: Hash256.Length } hash)
            return new Hash256(hash.Content.Span);
        Fail($"{name} has not 32 bytes");
        return default;
    }

    private ReadOnlyMemory<byte> Bytes(string name)
    {
        if (Next(name) is RlpItem.Bytes bytes)
            return bytes.Content;
        Fail($"{name} is a list");
        return default;
    }

    private IReadOnlyList<RlpItem> Items(string name)
    {
        if (Next(name) is RlpItem.List list)
            return list.Items;
        Fail($"{name} is not a list");
        return [];
    }

    private RlpItem Next(string name)
    {
        if (_next < items.Count)
            return items[_next++];
        Fail($"{name} is missing");
        return RlpItem.Of(ReadOnlySpan<byte>.Empty);
    }

    private void Fail(string what) => Fault ??= new Refusal(RefusalCode.TransactionMalformed, what);
}
