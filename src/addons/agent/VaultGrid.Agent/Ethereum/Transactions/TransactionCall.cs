using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>A transaction as a client asks for it: its nonce, gas and fees may be left out. Pure.</summary>
internal sealed class TransactionCall
{
    private const string GasPrice = "gasPrice",
        MaxFee = "maxFeePerGas",
        Tip = "maxPriorityFeePerGas";

    private static readonly string[] TypesWithGasPrice = ["0", "1", "0x0", "0x1", "0x00", "0x01", "legacy", "eip2930"];
    private static readonly string[] OfFeeMarket = ["type", MaxFee, Tip, "authorizationList", "blobVersionedHashes"];

    // Any fee that a client gives fits beside these.
    private static readonly GasFees StandInFees = new(new(UInt256.MaxValue), new(UInt256.Zero));

    private readonly JsonObject _members;

    private TransactionCall(JsonObject members, TransactionJson read, BlobSidecar? blobs) =>
        (_members, Draft, From, Blobs) = (members, read.Transaction, read.From!.Value, blobs);

    public EthereumAddress From { get; }

    /// <summary>The transaction, with stand-ins for what was left out.</summary>
    public EthereumTransaction Draft { get; }

    public BlobSidecar? Blobs { get; }

    public ulong? Nonce => _members.ContainsKey("nonce") ? Draft.Nonce : null;

    public bool HasGas => _members.ContainsKey("gas") || _members.ContainsKey("gasLimit");

    public bool HasFees => _members.ContainsKey(GasPrice) || (_members.ContainsKey(MaxFee) && _members.ContainsKey(Tip));

    /// <summary>
    /// Names what the transaction does. Clients fill in nonce, gas, fees and access list anew at each try, so those don't count.
    /// </summary>
    public Hash256 Intent =>
        Hash256.Of(
            "ethereum-intent",
            RlpItem
                .ListOf(
                    RlpItem.Of(Draft.ChainNumber!.Value),
                    RlpItem.Of(From.AsSpan()),
                    RlpItem.Of(Draft.To?.ToArray()),
                    RlpItem.Of(Draft.Value),
                    RlpItem.Of(Draft.Data.Span),
                    ListOf((Draft as Eip4844Transaction)?.BlobVersionedHashes),
                    ListOf((Draft as Eip7702Transaction)?.Authorizations.Select(HashOf))
                )
                .Encode()
        );

    public static Outcome<TransactionCall> Of(JsonElement json, ulong chainId)
    {
        var members = JsonNode.Parse(JsonMarshal.GetRawUtf8Value(json))!.AsObject();
        foreach (var (name, value) in members.ToArray())
        {
            if (value is null or JsonArray { Count: 0 } && name is not ("to" or "accessList"))
                members.Remove(name);
        }

        BlobSidecar? blobs = null;
        if (members.ContainsKey("blobs") && !TakeBlobs(members).Is(out blobs, out var refusal))
            return refusal;
        members.TryAdd("chainId", HexQuantity.Of(chainId));
        members.TryAdd("value", "0x0");
        if (!Complete(members, default, StandInFees).Is(out var read, out refusal))
            return refusal;

        if (read.From is null)
            return Malformed("'from' is missing");
        if (read.Transaction.ChainNumber != chainId)
            return Malformed($"'chainId' is {read.Transaction.ChainNumber}, and this agent signs for chain {chainId}");
        if (
            blobs is not null
            && (read.Transaction as Eip4844Transaction)?.BlobVersionedHashes.SequenceEqual(blobs.VersionedHashes) is not true
        )
            return Malformed("'blobVersionedHashes' are not those of the 'commitments'");
        return new TransactionCall(members, read, blobs);
    }

    /// <summary>The transaction with these in the place of what was left out.</summary>
    public Outcome<EthereumTransaction> With(Gas gas, GasFees? offer)
    {
        if (HasGas && HasFees)
            return Draft;
        return Complete(_members, gas, offer is null ? StandInFees : Fit(offer)).Then<EthereumTransaction>(read => read.Transaction);
    }

    /// <summary>True if the call gives another gas limit or other fees than a transaction has.</summary>
    public bool Reprices(EthereumTransaction other) =>
        (HasGas && Draft.GasLimit != other.GasLimit) || (HasFees && GasFees.Of(Draft) != GasFees.Of(other));

    // A client may give one of the two fees, and the tip can't be above the whole.
    private GasFees Fit(GasFees offer)
    {
        var (given, tip) = (GasFees.Of(Draft), offer.Tip ?? offer.MaxFee);
        if (_members.ContainsKey(MaxFee))
            return given with { Tip = tip.Wei < given.MaxFee.Wei ? tip : given.MaxFee };
        if (_members.ContainsKey(Tip) && offer.MaxFee.Wei.TrySubtract(tip.Wei, out var forBaseFee))
            return given with { MaxFee = new(forBaseFee.Plus(given.Tip!.Value.Wei)) };
        return offer;
    }

    private static Outcome<TransactionJson> Complete(JsonObject given, Gas gas, GasFees fees)
    {
        var members = given.DeepClone().AsObject();
        members.TryAdd("nonce", "0x0");
        if (!members.ContainsKey("gasLimit"))
            members.TryAdd("gas", HexQuantity.Of(gas.Units));

        var isOfOldType = members.ContainsKey(GasPrice) || TypesWithGasPrice.Contains(members["type"]?.ToString());
        if (isOfOldType || (fees.Tip is null && !OfFeeMarket.Any(members.ContainsKey)))
        {
            members.TryAdd(GasPrice, HexQuantity.Of(GasPriceOf(fees)));
        }
        else
        {
            members.TryAdd(MaxFee, HexQuantity.Of(fees.MaxFee.Wei));
            members.TryAdd(Tip, HexQuantity.Of((fees.Tip ?? fees.MaxFee).Wei));
        }

        return TransactionJson.Parse(Encoding.UTF8.GetBytes(members.ToJsonString()));
    }

    // An offer has twice the base fee, and a gas price is paid in full. So it gets five eighths of that: room for two full blocks.
    private static UInt256 GasPriceOf(GasFees fees) =>
        fees.Tip is { } tip && fees.MaxFee.Wei.TrySubtract(tip.Wei, out var forBaseFee)
            ? forBaseFee.Times(5).Plus(7).Divide(8, out _).Plus(tip.Wei)
            : fees.MaxFee.Wei;

    // As geth takes them. They aren't signed, and travel beside the transaction.
    private static Outcome<BlobSidecar> TakeBlobs(JsonObject members)
    {
        var sidecar = BlobSidecar.Of(Take("blobs"), Take("commitments"), Take("proofs"));
        if (sidecar.Is(out var blobs, out _))
            members.TryAdd(
                "blobVersionedHashes",
                new JsonArray([.. blobs.VersionedHashes.Select(hash => JsonValue.Create(hash.ToString()))])
            );
        return sidecar;

        byte[][] Take(string name)
        {
            var items = members[name] as JsonArray ?? [];
            members.Remove(name);
            return [.. items.Select(item => Hex.TryDecode(item?.ToString().ToLowerInvariant(), out var bytes) ? bytes : [])];
        }
    }

    private static Hash256 HashOf(Eip7702Authorization authorization) =>
        Hash256.Sha256([
            .. authorization.SigningHash.AsSpan(),
            .. authorization.RecoverAccount().Is(out var signer, out _) ? signer.ToArray() : [],
        ]);

    private static RlpItem ListOf(IEnumerable<Hash256>? hashes) => RlpItem.ListOf(hashes?.Select(hash => RlpItem.Of(hash.AsSpan())) ?? []);

    private static Refusal Malformed(string detail) => new(RefusalCode.TransactionMalformed, detail);
}
