using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>Fills in the gas and fees that a call leaves out, and holds every transaction to the fee ceiling.</summary>
internal static class TransactionPricing
{
    public static async Task<RpcResult<EthereumTransaction>> PriceAsync(
        AgentChain chain,
        TransactionCall call,
        CancellationToken cancellationToken
    )
    {
        var fees = call.HasFees ? null : chain.FeesAsync(cancellationToken);
        Gas gas = default;
        if (!call.HasGas && !(await EstimateAsync(chain, call, cancellationToken)).Is(out gas, out var error))
            return error;

        GasFees? offer = null;
        if (fees is not null && !(await fees).Is(out offer, out var refusal))
            return refusal;
        if (!call.With(gas, offer).Is(out var transaction, out refusal))
            return refusal;

        // Clients get their own numbers from the same node, so those are checked too.
        var dataFee = UInt256.Zero;
        if (chain.Node.Is(out var node, out _) && !(await node.DataFeeAsync(transaction, cancellationToken)).Is(out dataFee, out refusal))
            return refusal;
        var (fee, coin) = ((transaction.FeeLimit ?? UInt256.MaxValue).Plus(dataFee), EthereumChain.CoinOf(chain.Id));
        if (fee <= chain.MaxFee)
            return transaction;
        var price = new GasPrice(transaction.GasPriceLimit);
        var forData = dataFee.IsZero ? "" : $", and {EtherAmount.ToEther(dataFee)} for its data";
        return new Refusal(
            RefusalCode.ChainFee,
            $"the fee may reach {EtherAmount.ToEther(fee)} {coin} ({transaction.GasLimit} gas at {price}{forData}), "
                + $"more than the agent's --max-fee of {EtherAmount.ToEther(chain.MaxFee)}"
        );
    }

    private static async Task<RpcResult<Gas>> EstimateAsync(AgentChain chain, TransactionCall call, CancellationToken cancellationToken)
    {
        if (
            !(await chain.AskAsync("eth_estimateGas", new JsonArray(SimulationOf(call)), cancellationToken)).Is(
                out var result,
                out var error
            )
        )
            return error;
        if (HexQuantity.ValueOf(result) is not (> 0 and { } units))
            return new Refusal(RefusalCode.ChainUnavailable, "the blockchain node's estimate of gas is malformed");
        var limit = await chain.Node.Value.GasLimitAsync(EvmCall.Of(call.From, call.Draft), new Gas(units), cancellationToken);
        return limit.Is(out var gas, out var refusal) ? gas : refusal;
    }

    // Without fees, so that a node doesn't limit the gas by the balance.
    private static JsonObject SimulationOf(TransactionCall call)
    {
        var json = EvmCall.Of(call.From, call.Draft).ToJson();
        var written = JsonNode.Parse(TransactionJson.Write(call.Draft))!;
        foreach (var name in (string[])["accessList", "blobVersionedHashes"])
        {
            if (written[name] is JsonArray { Count: > 0 } list)
                json[name] = list.DeepClone();
        }

        if (call.Draft is Eip7702Transaction delegating)
            json["authorizationList"] = new JsonArray([.. delegating.Authorizations.Select(JsonOf)]);
        return json;
    }

    private static JsonObject JsonOf(Eip7702Authorization authorization) =>
        new()
        {
            ["chainId"] = HexQuantity.Of(authorization.ChainId),
            ["address"] = authorization.Code.ToString(),
            ["nonce"] = HexQuantity.Of(authorization.Nonce),
            ["yParity"] = HexQuantity.Of((ulong)authorization.Signature.RecoveryId!.Value),
            ["r"] = HexQuantity.Of(UInt256.FromBigEndian(authorization.Signature.R)),
            ["s"] = HexQuantity.Of(UInt256.FromBigEndian(authorization.Signature.S)),
        };
}
