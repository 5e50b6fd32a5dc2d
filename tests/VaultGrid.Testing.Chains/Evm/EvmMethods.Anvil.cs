using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

// The methods with which tests steer anvil, so that one test runs on either node.
internal sealed partial class EvmMethods
{
    private const byte Push20 = 0x73,
        SelfDestruct = 0xff;

    private static bool Run(Action change)
    {
        change();
        return true;
    }

    private JsonNode? CallAnvil(string method, JsonArray parameters) =>
        (method, parameters) switch
        {
            ("anvil_mine", [{ } blocks]) => Run(() => chain.Mine((int)blocks)),
            ("anvil_getAutomine", []) => chain.Automines,
            ("evm_setAutomine", [{ } isOn]) => Run(() => chain.SetAutomine((bool)isOn)),
            ("anvil_reorg", [{ } depth, JsonArray { Count: 0 }]) => Run(() => chain.ForgetBlocks((int)depth, emptyBlocks: (int)depth)),
            ("evm_snapshot", []) => chain.Blocks[^1].Hash.ToString(),
            ("evm_revert", [var snapshot]) => Run(() => chain.ForgetBlocks((int)chain.Height - BlockAt(snapshot).Number, emptyBlocks: 0)),
            ("anvil_dropAllTransactions", []) => Run(chain.DropPool),
            ("anvil_setBalance", [var holder, var wei]) => Run(() => chain.SetBalance(AddressOf(holder.Text()), NumberOf(wei.Text()))),
            ("anvil_setCode", [var contract, var code]) => Run(() => chain.Machine.SetCode(AddressOf(contract.Text()), code.Text())),
            ("anvil_impersonateAccount", [_]) => null,
            ("eth_accounts", []) => Enumerable.Range(0, MemoryChain.Payers).ToJsonArray(payer => chain.PayerAddress(payer)),
            ("eth_sendTransaction", [{ } call]) => call["to"] is null ? Create(call) : chain.SendAs(MessageOf(call)),
            ("eth_getRawTransactionByHash", [var hash]) => RawTransaction(Hash256.Parse(hash.Text())),
            ("eth_getBlockByHash", [var hash, { } isWhole]) => Block(hash.Text(), (bool)isWhole),
            _ => throw RpcException.NoSuchMethod(method),
        };

    // The only creation that has a stand-in: a contract that destroys itself in favour of a payee.
    private string Create(JsonNode call) =>
        Hex.Decode(call["data"].Text()) is [Push20, .. { Length: EthereumAddress.Size } payee, SelfDestruct]
            ? chain.PayThroughContract(Hex.Encode(payee), NumberOf(call["value"].Text()))
            : throw EvmErrors.NoStandIn();

    private string? RawTransaction(Hash256 hash) =>
        FindMined(hash)?.Receipt.Transaction.Encoded is { } encoded ? Hex.Encode(encoded) : null;
}
