using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Accounts, contracts and calls for the tests of what people see.</summary>
internal static class EthereumSamples
{
    public const string Usdc = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48";
    public const string Weth = "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2";
    public const string Permit2 = "0x000000000022D473030F116dDEE9F6B43aC78BA3";
    public const string CallOnly = "0x9641d764fc13c8B624c04430C7356C1C7C8102e2";
    public const string Nobody = "0x0000000000000000000000000000000000000000";
    public const string Alice = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    public const string Bob = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";
    public const string Safe = "0x90F79bf6EB2c4f870365E785982E1f101E93b906";
    public const string Unknown = "0x15d34AAf54267DB7D7c367839AAf71A00a2C6A65";

    public static readonly DerivationPath Account = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;
    public static readonly Hash256 SomeHash = Hash256.Sha256("some"u8);

    /// <summary>Each function whose effects are known, with its selector, a contract that has it, arguments, and what comes out.</summary>
    public static readonly (string Selector, string Signature, string Contract, object[] Arguments, EffectKind Kind)[] Functions =
    [
        ("a9059cbb", "transfer(address,uint256)", Usdc, [Bob, 5], EffectKind.Transfer),
        ("23b872dd", "transferFrom(address,address,uint256)", Usdc, [Alice, Bob, 5], EffectKind.Transfer),
        ("095ea7b3", "approve(address,uint256)", Usdc, [Bob, 5], EffectKind.Allowance),
        ("39509351", "increaseAllowance(address,uint256)", Usdc, [Bob, 5], EffectKind.Allowance),
        ("a457c2d7", "decreaseAllowance(address,uint256)", Usdc, [Bob, 5], EffectKind.Revocation),
        (
            "d505accf",
            "permit(address,address,uint256,uint256,uint8,bytes32,bytes32)",
            Usdc,
            [Alice, Bob, 5, 9, 27, SomeHash, SomeHash],
            EffectKind.Allowance
        ),
        (
            "8fcbaf0c",
            "permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)",
            Usdc,
            [Alice, Bob, 0, 0, true, 27, SomeHash, SomeHash],
            EffectKind.Allowance
        ),
        (
            "e3ee160e",
            "transferWithAuthorization(address,address,uint256,uint256,uint256,bytes32,uint8,bytes32,bytes32)",
            Usdc,
            [Alice, Bob, 5, 0, 9, SomeHash, 27, SomeHash, SomeHash],
            EffectKind.Transfer
        ),
        (
            "ef55bec6",
            "receiveWithAuthorization(address,address,uint256,uint256,uint256,bytes32,uint8,bytes32,bytes32)",
            Usdc,
            [Alice, Bob, 5, 0, 9, SomeHash, 27, SomeHash, SomeHash],
            EffectKind.Transfer
        ),
        ("a22cb465", "setApprovalForAll(address,bool)", Unknown, [Bob, true], EffectKind.Allowance),
        ("42842e0e", "safeTransferFrom(address,address,uint256)", Unknown, [Alice, Bob, 5], EffectKind.Transfer),
        ("b88d4fde", "safeTransferFrom(address,address,uint256,bytes)", Unknown, [Alice, Bob, 5, Array.Empty<byte>()], EffectKind.Transfer),
        (
            "f242432a",
            "safeTransferFrom(address,address,uint256,uint256,bytes)",
            Unknown,
            [Alice, Bob, 5, 2, Array.Empty<byte>()],
            EffectKind.Transfer
        ),
        (
            "2eb2c2d6",
            "safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)",
            Unknown,
            [Alice, Bob, new object[] { 5 }, new object[] { 2 }, Array.Empty<byte>()],
            EffectKind.Transfer
        ),
        ("2e1a7d4d", "withdraw(uint256)", Weth, [5], EffectKind.Transfer),
        ("6e553f65", "deposit(uint256,address)", Unknown, [5, Bob], EffectKind.Call),
        ("b460af94", "withdraw(uint256,address,address)", Unknown, [5, Bob, Alice], EffectKind.Transfer),
        ("ba087652", "redeem(uint256,address,address)", Unknown, [5, Bob, Alice], EffectKind.Transfer),
        ("ac9650d8", "multicall(bytes[])", Usdc, [new object[] { Payment(5) }], EffectKind.Transfer),
        ("5ae401dc", "multicall(uint256,bytes[])", Usdc, [9, new object[] { Payment(5) }], EffectKind.Transfer),
        ("87517c45", "approve(address,address,uint160,uint48)", Permit2, [Usdc, Bob, 5, 9], EffectKind.Allowance),
        (
            "2b67b570",
            "permit(address,((address,uint160,uint48,uint48),address,uint256),bytes)",
            Permit2,
            [Alice, new CallData.Struct(new CallData.Struct(Usdc, 5, 9, 0), Bob, 9), new byte[65]],
            EffectKind.Allowance
        ),
        ("36c78516", "transferFrom(address,address,uint160,address)", Permit2, [Alice, Bob, 5, Usdc], EffectKind.Transfer),
        (
            "6a761202",
            "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)",
            Safe,
            Execute(Usdc, Payment(5)),
            EffectKind.Transfer
        ),
        ("8d80ff0a", "multiSend(bytes)", CallOnly, [CallData.Batch((0, Usdc, 0, Payment(5)))], EffectKind.Transfer),
        ("d4d9bdcd", "approveHash(bytes32)", Safe, [SomeHash], EffectKind.Call),
        ("610b5925", "enableModule(address)", Safe, [Bob], EffectKind.Ownership),
        ("e19a9dd9", "setGuard(address)", Safe, [Bob], EffectKind.Ownership),
        ("e068df37", "setModuleGuard(address)", Safe, [Bob], EffectKind.Ownership),
        ("f08a0323", "setFallbackHandler(address)", Safe, [Bob], EffectKind.Ownership),
        ("0d582f13", "addOwnerWithThreshold(address,uint256)", Safe, [Bob, 2], EffectKind.Ownership),
        ("f8dc5dd9", "removeOwner(address,address,uint256)", Safe, [Alice, Bob, 1], EffectKind.Ownership),
        ("e318b52b", "swapOwner(address,address,address)", Safe, [Alice, Alice, Bob], EffectKind.Ownership),
        ("694e80c3", "changeThreshold(uint256)", Safe, [1], EffectKind.Ownership),
        ("f2fde38b", "transferOwnership(address)", Unknown, [Bob], EffectKind.Ownership),
        ("4f1ef286", "upgradeToAndCall(address,bytes)", Unknown, [Bob, Array.Empty<byte>()], EffectKind.Ownership),
        ("2f2ff15d", "grantRole(bytes32,address)", Unknown, [SomeHash, Bob], EffectKind.Ownership),
    ];

    /// <summary>A token payment to Bob.</summary>
    public static byte[] Payment(int amount) => CallData.Of("transfer(address,uint256)", Bob, amount);

    /// <summary>The arguments of a Safe's transaction.</summary>
    public static object[] Execute(string to, byte[] data, int operation = 0, int value = 0, int gasPrice = 0) =>
        [to, value, data, operation, 0, 0, gasPrice, Nobody, Nobody, new byte[65]];

    /// <summary>A call of a Safe's transaction.</summary>
    public static byte[] Executes(string to, byte[] data, int operation = 0, int value = 0, int gasPrice = 0) =>
        CallData.Of(
            "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)",
            Execute(to, data, operation, value, gasPrice)
        );

    public static Eip1559Transaction Transaction(string? to, byte[] data, ulong value = 0, ulong chain = 1, ulong gas = 500_000) =>
        new()
        {
            ChainId = chain,
            Nonce = 7,
            To = to is null ? null : EthereumAddress.Parse(to).Value,
            Value = value,
            Data = data,
            GasLimit = gas,
            MaxFeePerGas = 30_000_000_000,
            MaxPriorityFeePerGas = 1_000_000_000,
        };

    public static SigningReading Read(string? to, byte[] data, ulong value = 0, ulong chain = 1) =>
        EthereumReading.Of(Transaction(to, data, value, chain), Account, TokenBook.BuiltIn);
}
