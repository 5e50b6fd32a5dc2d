using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>The methods of an EVM node that the wallet calls. It keeps all states and traces, and gives no proofs.</summary>
internal sealed partial class EvmMethods(MemoryEvm chain, MemoryNode node) : IRpcMethods
{
    private EvmBlock Head => chain.Blocks[Math.Max((int)chain.Height - node.Lag, 0)];

    private EvmPool Pool => chain.Pool.Before(chain.Blocks.Skip(Head.Number + 1));

    public JsonNode? Call(string path, string method, JsonArray parameters) =>
        (method, parameters) switch
        {
            ("eth_chainId", []) => Quantity(chain.ChainId),
            ("eth_syncing", []) => false,
            ("eth_blockNumber", []) => Quantity(Head.Number),
            ("eth_gasPrice", []) => Quantity(chain.BaseFee + MemoryEvm.UsualTip),
            ("eth_feeHistory", _) => FeeHistory(),
            ("eth_getBlockByNumber", [var at, { } isWhole]) => Block(at.Text(), (bool)isWhole),
            ("eth_getBlockReceipts", [var at]) => Receipts(at.Text()),
            ("debug_traceBlockByHash", [var at, _]) => BlockAt(at).Receipts.ToJsonArray(EvmAnswers.Trace),
            ("debug_traceTransaction", [var hash, _]) => FindMined(Hash256.Parse(hash.Text())) is var (_, receipt)
                ? EvmAnswers.TopFrame(receipt)
                : throw EvmErrors.Refused("transaction not found"),
            ("eth_getBalance", [var holder, var at]) => ReadBalances(at, state => Quantity(state.BalanceOf(AddressOf(holder.Text())))),
            ("eth_getTransactionCount", [var account, var at]) => Quantity(Nonce(AddressOf(account.Text()), at)),
            ("eth_getCode", [var account, _]) => chain.Machine.HasCode(AddressOf(account.Text())) ? "0xfe" : "0x",
            ("eth_call", [{ } call, var at]) => Read(call, at),
            ("eth_estimateGas", [{ } call, _]) when call["to"] is null => throw EvmErrors.Refused("contract creation is not allowed"),
            ("eth_estimateGas", [{ } call, var at]) => Quantity(Estimate(MessageOf(call), BlockAt(at).State)),
            ("eth_sendRawTransaction", [var encoded]) => Send(EvmTransaction.Of(Hex.Decode(encoded.Text()), chain.ChainId)),
            ("eth_getTransactionByHash", [var hash]) => Transaction(Hash256.Parse(hash.Text())),
            ("eth_getTransactionReceipt", [var hash]) => Receipt(Hash256.Parse(hash.Text())),
            _ => CallAnvil(method, parameters),
        };

    private static EvmMessage MessageOf(JsonNode call) =>
        new(
            call["from"] is { } from ? AddressOf(from.Text()) : default,
            AddressOf(call["to"].Text()),
            NumberOf(call["value"].Text()),
            Hex.Decode(call["data"].Text())
        );

    private EvmBlock? FindBlock(string name)
    {
        var block = name switch
        {
            "latest" or "pending" => Head,
            "finalized" when node.Errs(WrongAnswer.EarlyFinality) => Head,
            "safe" or "finalized" => chain.Blocks[Math.Max(Head.Number - chain.FinalityDepth, 0)],
            _ when Hash256.TryParse(name, out var hash) => chain.FindBlock(hash),
            _ => NumberOf(name) <= Head.Number ? chain.Blocks[(int)NumberOf(name)] : null,
        };
        return block?.Number <= Head.Number ? block : null;
    }

    private EvmBlock BlockAt(JsonNode? at) =>
        FindBlock((at is JsonObject ? at["blockHash"] : at).Text()) ?? throw EvmErrors.Refused("header not found");

    private (EvmBlock Block, EvmReceipt Receipt)? FindMined(Hash256 hash) =>
        chain.FindMined(hash) is { } mined && mined.Block.Number <= Head.Number ? mined : null;

    private JsonObject FeeHistory() =>
        new()
        {
            ["baseFeePerGas"] = new JsonArray(Quantity(Head.BaseFee), Quantity(chain.BaseFee)),
            ["reward"] = new JsonArray { new JsonArray(Quantity(MemoryEvm.UsualTip)) },
        };

    private JsonObject? Block(string name, bool isWhole) =>
        FindBlock(name) is { } block && !(name.StartsWith("0x", StringComparison.Ordinal) && node.Errs(WrongAnswer.MissingBlock))
            ? EvmAnswers.Block(block, isWhole)
            : null;

    private JsonArray? Receipts(string name)
    {
        if (FindBlock(name) is not { } block)
            return null;
        var factor = node.Errs(WrongAnswer.InflatedReceipts) ? 2 : 1;
        return block.Receipts.ToJsonArray(receipt => EvmAnswers.Receipt(block, receipt, factor));
    }

    private JsonObject? Receipt(Hash256 hash) =>
        FindMined(hash) is var (block, receipt) && !node.Errs(WrongAnswer.MissingReceipt) ? EvmAnswers.Receipt(block, receipt) : null;

    private JsonObject? Transaction(Hash256 hash) =>
        (FindMined(hash)?.Receipt.Transaction ?? Pool.Transactions.Find(one => one.Hash == hash)) is { } known
            ? EvmAnswers.Transaction(known)
            : null;

    private ulong Nonce(EthereumAddress account, JsonNode? at)
    {
        var nonce = at?.ToString() == "pending" ? Pool.NextNonce(account, Head.State) : BlockAt(at).State.NonceOf(account);
        return nonce > 0 && node.Errs(WrongAnswer.StaleNonce) ? nonce - 1 : nonce;
    }

    private string ReadBalances(JsonNode? at, Func<EvmState, string> read)
    {
        var block = BlockAt(at);
        var truth = read(block.State);
        return Misread(WrongAnswer.NextBalance, block.Number + 1)
            ?? Misread(WrongAnswer.StaleBalance, block.Number - 1)
            ?? Misread(WrongAnswer.EmptyBalance, 0)
            ?? truth;

        string? Misread(WrongAnswer kind, int number)
        {
            var answer = node.IsDue(kind) && chain.Blocks.ElementAtOrDefault(number) is { } other ? read(other.State) : truth;
            return answer != truth && node.Errs(kind) ? answer : null;
        }
    }

    // A call with a sender is the trial of a payment. The others read balances, or what never changes.
    private string Read(JsonNode call, JsonNode? at)
    {
        return call["from"] is null ? ReadBalances(at, Output) : Output(BlockAt(at).State);

        string Output(EvmState state) =>
            Hex.Encode(call["to"] is null ? BalanceReaders.Run(Hex.Decode(call["data"].Text()), state) : Simulate(MessageOf(call), state));
    }

    private ulong Estimate(EvmMessage message, EvmState state)
    {
        Simulate(message, state);
        return chain.Machine.GasOf(message);
    }

    private byte[] Simulate(EvmMessage message, EvmState state)
    {
        if (message.Value > state.BalanceOf(message.From))
            throw EvmErrors.InsufficientFunds();
        return chain.Machine.Run(message, state)?.Output ?? throw EvmErrors.Reverted();
    }

    private string Send(EvmTransaction transaction)
    {
        // The node judges by the blocks that it has.
        _ = Pool.Admit(transaction, Head.State);
        node.Relay(() => chain.Admit(transaction), EvmErrors.NonceTooLow);
        return transaction.Hash.ToString();
    }
}
