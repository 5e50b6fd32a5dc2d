namespace VaultGrid.Dpk;

/// <summary>How far a token has come; the numbers are the contract's.</summary>
internal enum TokenStage
{
    Unused,
    Funded,
    Pending,
    Spent,
}

/// <summary>Calls the contract's getters and believes the node, or the quorum where there are several.</summary>
internal sealed class FullReader(EvmChain chain, DpkNetwork network) : IRegistryReader
{
    public Task<Outcome<RegistryEntry>> EntryAsync(DeviceId id, CancellationToken cancellationToken) =>
        CallAsync(
            "getClient(string)",
            [id.ToString()],
            "address,uint64,uint8,bytes",
            values => RegistryEntry.Of(id, (Standing)Small(values[2]), values[0].Address, Small(values[1]), values[3].Bytes.Span),
            cancellationToken
        );

    public Task<Outcome<byte[]>> ManagerKeyAsync(CancellationToken cancellationToken) =>
        CallAsync("getPKMKey()", [], "bytes", values => values[0].Bytes.ToArray(), cancellationToken);

    public Task<Outcome<EthereumAddress>> OwnerAsync(CancellationToken cancellationToken) =>
        CallAsync("owner()", [], "address", values => values[0].Address, cancellationToken);

    public Task<Outcome<UInt256>> CreditAsync(DeviceId id, EthereumAddress wallet, CancellationToken cancellationToken) =>
        CallAsync("getCredit(string,address)", [id.ToString(), wallet], "uint256", values => values[0].Number, cancellationToken);

    public Task<Outcome<(TokenStage Stage, Hash256 KeyHash)>> TokenAsync(Hash256 token, CancellationToken cancellationToken) =>
        CallAsync(
            "getToken(bytes32)",
            [token],
            "uint8,uint256",
            values => ((TokenStage)Small(values[0]), Abi.Word(values[1].Number)),
            cancellationToken
        );

    private static ulong Small(AbiValue value) =>
        value.Number.TryToUInt64(out var number) ? number : throw new InvalidOperationException("Decoding has checked the range.");

    private async Task<Outcome<T>> CallAsync<T>(
        string function,
        AbiArgument[] arguments,
        string returns,
        Func<AbiValue.List, T> read,
        CancellationToken cancellationToken
    )
        where T : notnull =>
        (await chain.CallAsync(new RegistryContract(network.Contract).Call(function, arguments), cancellationToken: cancellationToken))
            .Then(answer => answer.Length == 0 ? RegistryContract.Absent(network) : Abi.Decode(returns, answer))
            .Then<T>(values => read(values));
}
