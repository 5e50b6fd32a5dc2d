namespace VaultGrid.Dpk;

/// <summary>The calls that change a registry, as KeyRegistry.sol names them.</summary>
public readonly record struct RegistryContract(EthereumAddress Address)
{
    internal const string Fund = "fundClient(bytes32,string,address,uint256)",
        Approve = "approveClient(bytes32,string,bytes32)",
        Delegate = "delegateClient(bytes32,string,string,uint256)",
        StoreKey = "storePKMKey(bytes)";

    private static readonly AbiFunction[] Errors =
    [
        new("NotOwner()"),
        new("NotSuccessor()"),
        new("NotHolder()"),
        new("NotPending()"),
        new("NotListed()"),
        new("TokenOccupied()"),
        new("IdentityTaken()"),
        new("KeyReplaced()"),
        new("KeyMalformed()"),
        new("FeeUnpaid()"),
        new("GrantAboveFee()"),
        new("TransferFailed()"),
    ];

    /// <summary>Makes a registry.</summary>
    public static EvmCall Deployment(EthereumAddress owner)
    {
        using var code = new StreamReader(typeof(RegistryContract).Assembly.GetManifestResourceStream("key-registry")!);
        return new EvmCall(null, (byte[])[.. Convert.FromHexString(code.ReadToEnd().Trim()), .. Abi.Encode(owner)]);
    }

    /// <summary>By anybody. Only the wallet that is named can register with it.</summary>
    public EvmCall PayFee(DeviceId id, EthereumAddress wallet, UInt256 wei) =>
        Call("payFee(string,address)", id.ToString(), wallet) with
        {
            Value = wei,
        };

    /// <summary>By the device's wallet or the owner.</summary>
    public EvmCall RevokeClient(DeviceId id) => Call("revokeClient(string)", id.ToString());

    /// <summary>By the owner.</summary>
    public EvmCall TransferOwnership(EthereumAddress successor) => Call("transferOwnership(address)", successor);

    /// <summary>By the successor.</summary>
    public EvmCall AcceptOwnership() => Call("acceptOwnership()");

    internal EvmCall FundClient(Hash256 token, DeviceId id, EthereumAddress wallet, UInt256 fee, UInt256 grant) =>
        Call(Fund, token, id.ToString(), wallet, fee) with
        {
            Value = grant,
        };

    internal EvmCall AddClient(DeviceId id, DevicePublicKey key, Hash256 token) =>
        Call("addClient(string,bytes,bytes32)", id.ToString(), key.ToBytes(), token);

    internal EvmCall ApproveClient(Hash256 token, DeviceId id, Hash256 keyHash) => Call(Approve, token, id.ToString(), keyHash);

    internal EvmCall DelegateClient(Hash256 token, DeviceId id, DeviceId gateway, UInt256 fee) =>
        Call(Delegate, token, id.ToString(), gateway.ToString(), fee);

    internal EvmCall RotateClient(DeviceId id, DevicePublicKey key) => Call("rotateClient(string,bytes)", id.ToString(), key.ToBytes());

    internal EvmCall StoreManagerKey(P256PublicKey key) => Call(StoreKey, key.Bytes[1..].ToArray());

    internal EvmCall Call(string function, params AbiArgument[] arguments) =>
        new(Address, Abi.Call(new AbiFunction(function), arguments)) { Errors = Errors };

    internal static Refusal Absent(DpkNetwork network) =>
        new(
            RefusalCode.ChainUnknown,
            $"there is no contract at {network.Contract} on chain {network.ChainId}: 'vaultgrid dpk deploy' makes it"
        );
}
