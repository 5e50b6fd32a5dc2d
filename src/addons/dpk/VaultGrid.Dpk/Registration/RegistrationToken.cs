using System.Text;

namespace VaultGrid.Dpk;

/// <summary>
/// The owner's signed word that a wallet may register an identity once. It is no secret: without that wallet it is of no use.
/// </summary>
/// <param name="Id">The identity.</param>
/// <param name="Wallet">The device's wallet, or its gateway's.</param>
/// <param name="Version">That of the identity's entry when the token was made: a revocation voids every earlier token.</param>
/// <param name="Fee">The wei that were paid for it.</param>
/// <param name="Expires">Until when the registration has to be complete.</param>
public sealed record RegistrationToken(DeviceId Id, EthereumAddress Wallet, ulong Version, UInt256 Fee, DateTimeOffset Expires)
{
    /// <summary>How long a token counts.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(7);

    internal static readonly Hash256 TypeHash = new(
        Keccak256.Hash("Registration(string id,address wallet,uint64 version,uint256 fee,uint64 expires)"u8)
    );

    private const string Prefix = "dpk-token1.";

    private byte[] Signature { get; init; } = new byte[AccountSignature.Length];

    /// <summary>Reads one. Nothing in it is checked yet.</summary>
    public static Outcome<RegistrationToken> Parse(string text) => PrefixedText.Decode(Prefix, text).Then(bytes => Decode(bytes));

    /// <summary>Signs it as typed data (EIP-712), which the rules of a vault's key can tell from anything else.</summary>
    public async Task<Outcome<RegistrationToken>> SignAsync(
        DpkNetwork network,
        ISigningAccount owner,
        CancellationToken cancellationToken = default
    ) =>
        (await owner.SignTypedDataAsync(ToTypedData(network), cancellationToken)).Then<RegistrationToken>(signature =>
            this with
            {
                Signature = AccountSignature.ToBytes(signature),
            }
        );

    /// <summary>What is handed to the device.</summary>
    public override string ToString() => PrefixedText.Encode(Prefix, ToBytes());

    internal static Outcome<RegistrationToken> Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var (id, wallet, version, fee, expires) = (
            DeviceId.Read(ref reader),
            reader.Fixed(EthereumAddress.Size).ToArray(),
            reader.U64(),
            reader.Hash(),
            reader.Time()
        );
        var signature = reader.Fixed(AccountSignature.Length).ToArray();
        return reader.End("the token", out var refusal)
            ? new RegistrationToken(id, new EthereumAddress(wallet), version, UInt256.FromBigEndian(fee.AsSpan()), expires)
            {
                Signature = signature,
            }
            : refusal;
    }

    internal byte[] ToBytes() => Subject().Hash(Abi.Word(Fee)).Time(Expires).Fixed(Signature).ToArray();

    /// <summary>
    /// The contract's name for it. Fee and expiry are left out, so a token that is issued again is the same one and funds nobody twice.
    /// </summary>
    internal Hash256 HashIn(DpkNetwork network) => Hash256.Sha256(network.Statement("dpk-token", Subject().Written));

    internal bool IsSignedBy(EthereumAddress owner, DpkNetwork network) =>
        AccountSignature.IsBy(owner, TypedData.Parse(ToTypedData(network)).Value.Digest, Signature);

    private WireWriter Subject() => new WireWriter().Text(Id.ToString()).Fixed(Wallet.ToArray()).U64(Version);

    // No identity has a character that JSON escapes.
    private byte[] ToTypedData(DpkNetwork network) =>
        Encoding.UTF8.GetBytes(
            $$"""
            {
              "types": {
                "EIP712Domain": [{ "name": "name", "type": "string" }, { "name": "chainId", "type": "uint256" }, { "name": "verifyingContract", "type": "address" }],
                "Registration": [
                  { "name": "id", "type": "string" }, { "name": "wallet", "type": "address" }, { "name": "version", "type": "uint64" },
                  { "name": "fee", "type": "uint256" }, { "name": "expires", "type": "uint64" }
                ]
              },
              "primaryType": "Registration",
              "domain": { "name": "VaultGrid DPK", "chainId": "{{network.ChainId}}", "verifyingContract": "{{network.Contract}}" },
              "message": { "id": "{{Id}}", "wallet": "{{Wallet}}", "version": "{{Version}}", "fee": "{{Fee}}", "expires": "{{Expires.ToUnixTimeSeconds()}}" }
            }
            """
        );
}
