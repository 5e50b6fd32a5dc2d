using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>The members of a transaction's JSON, taken one by one; one that is left over has no place in the transaction's type.</summary>
internal sealed class TransactionMembers : ITransactionFields
{
    // In the order in which they are told to somebody who mistyped one.
    private static readonly string[] Known =
    [
        "chainId",
        "nonce",
        "to",
        "value",
        "maxFeePerGas",
        "maxPriorityFeePerGas",
        "gas",
        "data",
        "gasPrice",
        "accessList",
        "maxFeePerBlobGas",
        "blobVersionedHashes",
        "authorizationList",
        "type",
        "from",
    ];

    private static readonly string[] TypeNames = ["legacy", "eip2930", "eip1559", "eip4844", "eip7702"];

    /// <summary>Libraries write these as null before a transaction is signed.</summary>
    private static readonly string[] OfSigned =
    [
        "sig",
        "signature",
        "hash",
        "r",
        "s",
        "v",
        "yParity",
        "blockHash",
        "blockNumber",
        "blockTimestamp",
        "transactionIndex",
    ];

    private static readonly string[] OfBlobs = ["blobs", "sidecars", "commitments", "proofs", "kzg", "blobWrapperVersion"];

    /// <summary>These steer viem, ethers and web3 while they prepare a transaction. None of them is signed.</summary>
    private static readonly string[] OfLibraries =
    [
        "nonceManager",
        "parameters",
        "blockTag",
        "enableCcipRead",
        "ccipReadEnabled",
        "hardfork",
        "networkId",
    ];

    private readonly Dictionary<string, JsonElement> _members;
    private readonly byte[] _data = [];

    internal TransactionMembers(JsonElement root)
    {
        _members = WalletJson.Members(root, "transaction");
        Rename("gasLimit", "gas");
        Rename("input", "data");
        if (_members.Remove("account", out var account))
            TakeAccount(account);
        TakeChain();
        DropEmptySignature();
        foreach (var name in OfLibraries)
            _members.Remove(name);
        if (LibraryJson.Find(root, "customData") is null)
            _members.Remove("customData");
        foreach (var (name, value) in _members.ToArray())
        {
            if (!Known.Contains(name))
                CheckForeign(name, value);

            // null says nothing but in `to`, where it creates a contract.
            if (value.ValueKind == JsonValueKind.Null && name != "to")
                _members.Remove(name);
        }

        // web3 takes an empty string for no data.
        if (Take("data") is { } data && data.GetRawText() != "\"\"")
            _data = LibraryJson.Bytes(data, "data");
    }

    internal EthereumAddress? From() => Take("from") is { } from ? LibraryJson.Address(from, "from") : null;

    internal EthereumTransaction Transaction()
    {
        var type = Take("type") is { } given ? Type(given) : Inferred();
        var transaction = TransactionForms.Of(type)?.Read(this) ?? TransactionForms.Bound(TransactionForms.Legacy(this), Small("chainId"));

        // Some libraries write an empty list whatever the type.
        foreach (var (name, value) in _members)
        {
            if (value.ValueKind != JsonValueKind.Array || value.GetArrayLength() > 0)
                throw new FormatException($"'{name}' doesn't belong to a transaction of type {type}");
        }

        return transaction;
    }

    public ulong Small(string name) => LibraryJson.Small(Needed(name), name);

    // Libraries leave out the recipient of a creation and the value of a call. A payment has to say both.
    public UInt256 Number(string name) =>
        name == "value" && _data.Length > 0 && !_members.ContainsKey(name) ? UInt256.Zero : LibraryJson.Number(Needed(name), name);

    public EthereumAddress? Recipient()
    {
        if (Take("to") is { } to)
            return to.ValueKind == JsonValueKind.Null ? null : LibraryJson.Address(to, "to");
        return _data.Length > 0 ? null : throw new FormatException("'to' is missing; null creates a contract");
    }

    public ReadOnlyMemory<byte> Data() => _data;

    public IReadOnlyList<AccessListEntry> AccessList() =>
        Take("accessList") is { } list ? [.. WalletJson.Items(list, "accessList").Select(AccessListEntry)] : [];

    public IReadOnlyList<Hash256> Hashes(string name) =>
        [.. WalletJson.Items(Needed(name), name).Select(hash => WalletJson.Hash(hash, name))];

    public IReadOnlyList<Eip7702Authorization> Authorizations() =>
        [.. WalletJson.Items(Needed("authorizationList"), "authorizationList").Select(Authorization)];

    private static ulong Type(JsonElement value)
    {
        var named = value.ValueKind == JsonValueKind.String ? Array.IndexOf(TypeNames, value.GetString()) : -1;
        var type = named >= 0 ? (ulong)named : LibraryJson.Small(value, "type");
        return type < (ulong)TypeNames.Length
            ? type
            : throw new FormatException($"'type' is {type}; known are 0 to {TypeNames.Length - 1}");
    }

    private static Eip7702Authorization Authorization(JsonElement value)
    {
        var members = WalletJson.Members(value, "authorizationList");
        JsonElement Part(string name) =>
            members.TryGetValue(name, out var part) ? part : throw new FormatException($"'{name}' is missing in 'authorizationList'");

        var (chain, nonce) = (LibraryJson.Small(Part("chainId"), "chainId"), LibraryJson.Small(Part("nonce"), "nonce"));

        // viem had 'contractAddress' at first.
        var isOfOldViem = members.ContainsKey("contractAddress") && !members.ContainsKey("address");
        var code = LibraryJson.Address(Part(isOfOldViem ? "contractAddress" : "address"), "address");

        // ethers keeps the signature in an object of its own, with the parity as v of old.
        if (members.TryGetValue("signature", out var nested))
            members = WalletJson.Members(nested, "signature");
        var parity = members.ContainsKey("yParity")
            ? LibraryJson.Small(Part("yParity"), "yParity")
            : LibraryJson.Small(Part("v"), "v") - LegacyTransaction.FirstV;
        return TransactionDecoder
            .Signature(parity, LibraryJson.Number(Part("r"), "r"), LibraryJson.Number(Part("s"), "s"))
            .Is(out var signature, out var refusal)
            ? new Eip7702Authorization(chain, code, nonce, signature)
            : throw new FormatException($"'authorizationList': {refusal.Detail}");
    }

    private static AccessListEntry AccessListEntry(JsonElement value)
    {
        const string Name = "accessList";
        JsonElement address,
            keys;

        // ethers also takes a pair.
        if (value.ValueKind == JsonValueKind.Array && value.GetArrayLength() == 2)
            (address, keys) = (value[0], value[1]);
        else if (
            WalletJson.Members(value, Name) is not { Count: 2 } members
            || !members.TryGetValue("address", out address)
            || !members.TryGetValue("storageKeys", out keys)
        )
            throw new FormatException($"an entry of '{Name}' has not exactly an address and storageKeys");
        return new AccessListEntry(
            LibraryJson.Address(address, Name),
            [.. WalletJson.Items(keys, Name).Select(key => WalletJson.Hash(key, Name))]
        );
    }

    private void CheckForeign(string name, JsonElement value)
    {
        var (ofSigned, ofBlobs) = (OfSigned.Contains(name), OfBlobs.Contains(name));
        if (!ofSigned && !ofBlobs)
            throw new FormatException($"'{WalletJson.Shown(name)}' is not a member; known are {string.Join(", ", Known)}");
        if (value.ValueKind == JsonValueKind.Null)
            return;
        throw new FormatException(
            ofSigned
                ? $"'{name}' is of a signed transaction; of one that a node answered leave out {string.Join(", ", OfSigned.Where(_members.ContainsKey))}, and gasPrice beside maxFeePerGas"
                : $"'{name}' isn't signed; leave it out and give blobVersionedHashes"
        );
    }

    private void Rename(string alias, string name)
    {
        if (!_members.Remove(alias, out var value) || value.ValueKind == JsonValueKind.Null)
            return;
        if (!_members.TryGetValue(name, out var other) || other.ValueKind == JsonValueKind.Null)
            _members[name] = value;
        else if (!AreSame(value, other, name))
            throw new FormatException($"'{alias}' and '{name}' mean the same and differ");
    }

    private static bool AreSame(JsonElement one, JsonElement other, string name) =>
        name == "gas"
            ? LibraryJson.Number(one, name) == LibraryJson.Number(other, name)
            : PublicBytes.Equal(LibraryJson.Bytes(one, name), LibraryJson.Bytes(other, name));

    // viem keeps the chain's definition, and web3 the options of its signer. web3's 'chain' is a name that it fills in whatever the chain.
    private void TakeChain()
    {
        if (Take("chain") is { } chain)
            AgreeOnChain(LibraryJson.Find(chain, "id"), "chain.id");
        if (Take("common") is { } common && LibraryJson.Find(common, "customChain") is { } custom)
            AgreeOnChain(LibraryJson.Find(custom, "chainId"), "common.customChain.chainId");
    }

    private void AgreeOnChain(JsonElement? said, string name)
    {
        if (said is not { } id)
            return;
        if (!_members.TryGetValue("chainId", out var own) || own.ValueKind == JsonValueKind.Null)
            _members["chainId"] = own = id;
        var (one, other) = (LibraryJson.Small(id, name), LibraryJson.Small(own, "chainId"));
        if (one != other)
            throw new FormatException($"'{name}' is {one} and 'chainId' is {other}: a transaction is for one chain");
    }

    // ethers 5 gives an unsigned legacy transaction that it has parsed a signature of zeros.
    private void DropEmptySignature()
    {
        string[] parts = ["v", "r", "s"];
        if (!Array.TrueForAll(parts, name => _members.TryGetValue(name, out var part) && part.GetRawText().AsSpan().Trim("\"0x").IsEmpty))
            return;
        foreach (var name in parts)
            _members.Remove(name);
    }

    // What libraries make of a transaction without a type.
    private ulong Inferred()
    {
        if (_members.ContainsKey("authorizationList"))
            return Eip7702Transaction.Type;
        if (_members.ContainsKey("blobVersionedHashes") || _members.ContainsKey("maxFeePerBlobGas"))
            return Eip4844Transaction.Type;
        if (_members.ContainsKey("maxFeePerGas") || !_members.ContainsKey("gasPrice"))
            return Eip1559Transaction.Type;
        return _members.ContainsKey("accessList") ? Eip2930Transaction.Type : 0ul;
    }

    // viem has the sender in an object.
    private void TakeAccount(JsonElement account)
    {
        if (account.ValueKind == JsonValueKind.Object)
            account = WalletJson.Members(account, "account").TryGetValue("address", out var address)
                ? address
                : throw new FormatException("'account' has no address");
        _members.TryAdd("from", account);
    }

    private JsonElement? Take(string name) => _members.Remove(name, out var value) ? value : null;

    private JsonElement Needed(string name) => Take(name) ?? throw new FormatException($"'{name}' is missing");
}
