namespace VaultGrid.Dpk;

/// <summary>A device's message to the key manager: the token, who shows it and its key, signed by its wallet and by that key.</summary>
internal sealed record Enrolment(RegistrationToken Token, DeviceId Sender, DevicePublicKey Key, byte[] ByWallet, byte[] ByKey)
{
    private const int TokenLimit = 512,
        SignatureLimit = 72;

    /// <summary>True where a gateway registers a device that it is to speak for.</summary>
    public bool IsDelegation => Sender != Token.Id;

    public static Enrolment Sign(DpkNetwork network, RegistrationToken token, DeviceId sender, DeviceKeys keys, LocalAccount wallet)
    {
        var unsigned = new Enrolment(token, sender, keys.Public, [], []);
        var statement = unsigned.Statement(network);
        return unsigned with
        {
            ByWallet = AccountSignature.ToBytes(wallet.Sign(Hash256.Sha256(statement))),
            ByKey = keys.Signing.Sign(statement),
        };
    }

    public static Outcome<Enrolment> Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var (token, sender, key) = (
            RegistrationToken.Decode(reader.Bytes(TokenLimit)),
            DeviceId.Read(ref reader),
            DevicePublicKey.Parse(reader.Fixed(DevicePublicKey.Length))
        );
        var (byWallet, byKey) = (reader.Fixed(AccountSignature.Length).ToArray(), reader.Bytes(SignatureLimit).ToArray());
        if (!reader.End("the enrolment", out var refusal))
            return refusal;
        return (token.Refusal ?? key.Refusal) is { } malformed ? malformed : new Enrolment(token.Value, sender, key.Value, byWallet, byKey);
    }

    public byte[] ToBytes() => Body().Fixed(ByWallet).Bytes(ByKey).ToArray();

    /// <summary>All that needs no chain, so that strangers cause no calls to nodes.</summary>
    public Outcome<Enrolment> Checked(DpkNetwork network, EthereumAddress owner, DateTimeOffset now)
    {
        var statement = Statement(network);
        if (!Token.IsSignedBy(owner, network))
            return new Refusal(RefusalCode.DpkForged, "the registry's owner did not sign this token");
        if (!AccountSignature.IsBy(Token.Wallet, Hash256.Sha256(statement), ByWallet))
            return new Refusal(RefusalCode.DpkReplayed, $"the token is for another device, whose wallet is {Token.Wallet}");
        if (!Key.Signing.Verify(statement, ByKey))
            return new Refusal(RefusalCode.DpkForged, "the device did not prove that it has the key");
        return now < Token.Expires ? this : new Refusal(RefusalCode.DpkExpired, $"the token ran out at {Token.Expires:u}");
    }

    private WireWriter Body() => new WireWriter().Bytes(Token.ToBytes()).Text(Sender.ToString()).Fixed(Key.ToBytes());

    private byte[] Statement(DpkNetwork network) => network.Statement("dpk-enrolment", Body().Written);
}
