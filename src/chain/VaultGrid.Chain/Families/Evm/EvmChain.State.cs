namespace VaultGrid.Chain.Evm;

// What accounts and contracts hold.
public sealed partial class EvmChain
{
    // The time that a node gets between changing its state and showing the block that did so.
    private static readonly TimeSpan Sealing = TimeSpan.FromMilliseconds(500);

    // Set by the first proof that holds. From then on no node can pass a false proof off as one of another kind of trie.
    private volatile bool _hasEthereumTrie;

    /// <summary>What an account has of an asset, in smallest units; of the coin where none is named.</summary>
    /// <remarks>A token that reverts is refused with <c>chain.reverted</c>, one that returns nothing with <c>chain.unknown</c>.</remarks>
    public async Task<Outcome<UInt256>> BalanceAsync(
        EthereumAddress address,
        Asset? asset = null,
        BlockTag at = default,
        CancellationToken cancellationToken = default
    )
    {
        if (asset?.Contract is not { } token)
            return await AgreeAtAsync(at, CoinsAsync, wei => wei, cancellationToken);
        return await NumberAsync(new EvmCall(token, Abi.Call(Erc20.BalanceOf, address)), at, cancellationToken);

        async Task<UInt256> CoinsAsync(RpcNode node, BlockTag block) =>
            (await node.CallAsync("eth_getBalance", address.ToString(), block.ToString())).Number();
    }

    /// <summary>
    /// An account's next nonce: after what is mined, or with <see cref="BlockTag.Pending"/> after what a quorum of nodes has in their
    /// pools.
    /// </summary>
    public async Task<Outcome<ulong>> NonceAsync(
        EthereumAddress address,
        BlockTag at = default,
        CancellationToken cancellationToken = default
    )
    {
        if (at != BlockTag.Pending)
            return await AgreeAtAsync(at, CountAsync, nonce => nonce, cancellationToken);

        // Pools differ among honest nodes, so there is nothing to agree on.
        if (!(await NonceAsync(address, BlockTag.Latest, cancellationToken)).Is(out var mined, out var refusal))
            return refusal;
        return (await _nodes.GatherAsync(node => CountAsync(node, at), cancellationToken)).Then<ulong>(poll =>
            Math.Max(mined, poll.AtLeast(nonce => nonce))
        );

        async Task<ulong> CountAsync(RpcNode node, BlockTag block) =>
            (await node.CallAsync("eth_getTransactionCount", address.ToString(), block.ToString())).Count();
    }

    /// <summary>An account's code; empty where it is no contract.</summary>
    public Task<Outcome<byte[]>> CodeAsync(EthereumAddress address, BlockTag at = default, CancellationToken cancellationToken = default) =>
        AgreeAtAsync(
            at,
            async (node, block) => (await node.CallAsync("eth_getCode", address.ToString(), block.ToString())).Bytes(),
            code => Hash256.Sha256(code),
            cancellationToken
        );

    /// <summary>A word of a contract's storage, without proof.</summary>
    public Task<Outcome<Hash256>> StorageAsync(
        EthereumAddress address,
        Hash256 slot,
        BlockTag at = default,
        CancellationToken cancellationToken = default
    ) =>
        AgreeAtAsync(
            at,
            async (node, block) => (await node.CallAsync("eth_getStorageAt", address.ToString(), slot.ToString(), block.ToString())).Hash(),
            word => word,
            cancellationToken
        );

    /// <summary>What a call returns, without a transaction; <c>chain.reverted</c> with the contract's reason.</summary>
    public Task<Outcome<byte[]>> CallAsync(EvmCall call, BlockTag at = default, CancellationToken cancellationToken = default) =>
        AgreeAtAsync(
            at,
            async (node, block) => (await Simulation.RunAsync(node, "eth_call", call, block)).Bytes(),
            result => Hash256.Sha256(result),
            cancellationToken
        );

    /// <summary>
    /// Compares a token's declared decimals with its contract's; <c>chain.mismatch</c> where they differ. Null where they agree, and where
    /// the contract doesn't tell them, as ERC-20 allows.
    /// </summary>
    public async Task<Refusal?> CheckDecimalsAsync(Asset token, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(token);
        var contract = token.Contract ?? throw new ArgumentException("The chain's coin has no contract.", nameof(token));
        if ((await DecimalsAsync(contract, cancellationToken)).Is(out var decimals, out var refusal))
        {
            return decimals == token.Decimals
                ? null
                : new Refusal(
                    RefusalCode.ChainMismatch,
                    $"the contract of {token.Symbol} has {decimals} decimals, but it is declared with {token.Decimals}"
                );
        }

        // A contract without the function reverts, or its fallback returns nothing. So does an address without code, which is no token.
        if (refusal.Code != RefusalCode.ChainUnknown)
            return refusal.Code == RefusalCode.ChainReverted ? null : refusal;
        if (!(await CodeAsync(contract, BlockTag.Latest, cancellationToken)).Is(out var code, out var unread))
            return unread;
        return code.Length > 0 ? null : refusal;
    }

    /// <summary>What a token says of itself. Its symbol proves nothing.</summary>
    public async Task<Outcome<Asset>> TokenAsync(EthereumAddress contract, CancellationToken cancellationToken = default)
    {
        if (!(await DecimalsAsync(contract, cancellationToken)).Is(out var decimals, out var refusal))
            return refusal;
        if (
            !(await CallAsync(new EvmCall(contract, Abi.Call(Erc20.Symbol)), BlockTag.Latest, cancellationToken)).Is(
                out var symbol,
                out refusal
            )
        )
            return refusal;

        // Early tokens, such as MKR, return a bytes32.
        var letters = Abi.Decode("string", symbol).Is(out var text, out _) ? text[0].Bytes : symbol;
        return new Asset(NodeText.Printable(System.Text.Encoding.UTF8.GetString(letters.Span).TrimEnd('\0')), decimals, contract);
    }

    /// <summary>
    /// An account and slots of its storage, from any node and verified here against <paramref name="at"/>, or against the newest header
    /// that a quorum agrees on. <c>chain.proof</c> where no node's proof holds.
    /// </summary>
    public async Task<Outcome<ProvenAccount>> ProveAsync(
        EthereumAddress address,
        IReadOnlyList<Hash256> slots,
        BlockHeader? at = null,
        CancellationToken cancellationToken = default
    )
    {
        const int MostHeaders = 3;
        if (at is not null)
            return await _nodes.AnyAsync(node => ProofOfAsync(node, at), cancellationToken);

        if (!(await HeaderAsync(BlockTag.Latest, cancellationToken)).Is(out var newest, out var refusal))
            return refusal;
        for (var attempt = 1; ; attempt++)
        {
            var tried = newest;
            var proven = await ProveAsync(address, slots, tried, cancellationToken);
            if (proven.Refusal is not { } failure)
                return proven;

            // A node that is adding a block may answer for its newest one from the state after it.
            var isOfOtherState = failure.Code == RefusalCode.ChainProof;
            if (!(await NewerAsync(tried, mayWait: isOfOtherState)).Is(out newest, out refusal))
                return refusal;
            if (newest == tried)
                return proven;

            // The block that was tried has a state of its own now, while the newest may be overtaken again.
            if (isOfOtherState && (await ProveAsync(address, slots, tried, cancellationToken)).Is(out var settled, out _))
                return settled;

            // Some nodes prove their newest block alone.
            if (attempt == MostHeaders)
                return proven;
        }

        async Task<Outcome<BlockHeader>> NewerAsync(BlockHeader known, bool mayWait)
        {
            var header = await HeaderAsync(BlockTag.Latest, cancellationToken);
            if (!mayWait || !header.Is(out var read, out _) || read != known)
                return header;
            await Task.Delay(Sealing, _time, cancellationToken);
            return await HeaderAsync(BlockTag.Latest, cancellationToken);
        }

        async Task<ProvenAccount> ProofOfAsync(RpcNode node, BlockHeader header)
        {
            var keys = new JsonArray([.. slots.Select(slot => (JsonNode)slot.ToString())]);
            return ProvenAccount.Of(
                await node.CallAsync("eth_getProof", address.ToString(), keys, EvmJson.Quantity(header.Number)),
                header,
                address,
                slots
            );
        }
    }

    /// <summary>
    /// Checks a mined nonce that a single node has <paramref name="reported"/> against a state proof, and gives the proven one. Where a
    /// quorum has confirmed it, or the chain or its gateway gives no proof, it stands. <c>chain.proof</c> where the proof is forged.
    /// </summary>
    public async Task<Outcome<ulong>> VerifyNonceAsync(
        EthereumAddress address,
        ulong reported,
        CancellationToken cancellationToken = default
    )
    {
        if (_nodes.Quorum > 1)
            return reported;

        // The header's hash isn't recomputed: other chains hash other fields, and a node that invents a state root can hash it too.
        var newest = await _nodes.AgreeAsync(node => BlockOfAsync(node, BlockTag.Latest), _ => 0, cancellationToken);
        if (!newest.Is(out var block, out _))
            return reported;

        Refusal? forgery = null;
        if ((await _nodes.AnyAsync(ProvenNonceAsync, cancellationToken)).Is(out var nonce, out _))
            return nonce;
        return forgery is null ? reported : forgery;

        async Task<ulong> ProvenNonceAsync(RpcNode node)
        {
            var root = block.Hash("stateRoot");
            var answer = await node.CallAsync("eth_getProof", address.ToString(), new JsonArray(), EvmJson.Quantity(block.Count("number")));
            try
            {
                var proven = ProvenAccount.NonceOf(answer, root, address);
                _hasEthereumTrie = true;
                return proven;
            }
            catch (NodeException failure) when (_hasEthereumTrie || ProvenAccount.BeginsAt(answer, root))
            {
                forgery = new Refusal(failure.Code, $"{node.Name}: {failure.Message}");
                throw;
            }
        }
    }

    private async Task<Outcome<int>> DecimalsAsync(EthereumAddress token, CancellationToken cancellationToken) =>
        (await NumberAsync(new EvmCall(token, Abi.Call(Erc20.Decimals)), BlockTag.Latest, cancellationToken)).Then<int>(number =>
            number.TryToUInt64(out var decimals) && decimals <= Asset.MostDecimals
                ? (int)decimals
                : new Refusal(RefusalCode.ChainMismatch, $"{token} is no token: it claims {number} decimals")
        );

    // Proxies of early Vyper return more than the one word.
    private async Task<Outcome<UInt256>> NumberAsync(EvmCall call, BlockTag at, CancellationToken cancellationToken) =>
        (await CallAsync(call, at, cancellationToken)).Then<UInt256>(result =>
            result.Length >= UInt256.Size
                ? UInt256.FromBigEndian(result.AsSpan(0, UInt256.Size))
                : new Refusal(
                    RefusalCode.ChainUnknown,
                    $"{call.To} returns no number: check that the contract is at that address on {EthereumChain.Label(ChainId)}"
                )
        );
}
