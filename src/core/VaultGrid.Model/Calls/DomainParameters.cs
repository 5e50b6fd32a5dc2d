using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// The parameters of calls on Domains, one form for each use: <c>u8 1 ‖ u8 form ‖ fields</c>. A call names their hash
/// (<see cref="CallBody.HashOf"/>); where a Domain is used they name its keys' hash, so that nobody can put an older revision in its place.
/// </summary>
public abstract record DomainParameters
{
    /// <summary>The version of the format.</summary>
    public const byte Version = 1;

    /// <summary>The longest parameters, the longest message to be signed and the longest ciphertext, in bytes.</summary>
    public const int ByteLimit = MessageLimit + 1024,
        MessageLimit = 64 * 1024,
        CiphertextLimit = 1024;

    private const int OwnerLimit = 128;
    private const int SealedFileKey = SealedBox.Overhead + FileKeyWrap.KeyLength;

    private DomainParameters() { }

    /// <summary>The action of the call that they belong to.</summary>
    public abstract string Action { get; }

    /// <summary>Makes the Domain that the call names (<c>domain-create</c>).</summary>
    /// <param name="Kind">What its master key is.</param>
    /// <param name="Owner">The operator whose signing key it will be (identity), or empty.</param>
    /// <param name="First">The hash of the chain's first Trust.</param>
    /// <param name="Trust">The hash of the Trust that it shall stand under: the chain's newest.</param>
    public sealed record Create(MasterKeyKind Kind, string Owner, Hash256 First, Hash256 Trust) : DomainParameters
    {
        /// <summary>The only keys that may use the Domain; null leaves that to the claims in certificates.</summary>
        public DomainUsers? Users { get; init; }

        /// <inheritdoc/>
        public override string Action => "domain-create";
    }

    /// <summary>
    /// Wraps the key of a new file under the newest master key, aes-256 (<c>domain-encrypt</c>). Answer: 80 bytes
    /// (<see cref="FileKeyWrap"/>).
    /// </summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="StreamPart">The file's stream part, 50 bytes.</param>
    /// <param name="SessionKey">SHA-256 of the session key's point: the enclave's that is asked.</param>
    /// <param name="FileKey">The file key, 32 bytes, sealed to it (<see cref="CallSecrets.InCall"/>): 125 bytes.</param>
    public sealed record Encrypt(Hash256 Keys, ReadOnlyMemory<byte> StreamPart, Hash256 SessionKey, ReadOnlyMemory<byte> FileKey)
        : DomainParameters
    {
        /// <summary>
        /// Asks for the answer as an <see cref="AuthenticatedAnswer"/>. Without it, a relay can answer in the HSM's place.
        /// </summary>
        public bool Authenticated { get; init; }

        /// <inheritdoc/>
        public override string Action => "domain-encrypt";
    }

    /// <summary>
    /// Opens the key of a file (<c>domain-decrypt</c>). Answer: the file key sealed to the answer key (<see cref="CallSecrets.InAnswer"/>).
    /// </summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Header">The file's header, 150 bytes.</param>
    public sealed record DecryptFile(Hash256 Keys, ReadOnlyMemory<byte> Header) : DomainParameters
    {
        /// <summary>
        /// Asks for the answer as an <see cref="AuthenticatedAnswer"/>. Without it, a relay can answer in the HSM's place.
        /// </summary>
        public bool Authenticated { get; init; }

        /// <inheritdoc/>
        public override string Action => "domain-decrypt";
    }

    /// <summary>
    /// Decrypts with an RSA master key: RSA-OAEP, SHA-256, no label (<c>domain-decrypt</c>). Answer: the plaintext sealed to
    /// the answer key.
    /// </summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Master">The version of the master key; 0 for the newest.</param>
    /// <param name="Ciphertext">As many bytes as the modulus has.</param>
    public sealed record DecryptData(Hash256 Keys, uint Master, ReadOnlyMemory<byte> Ciphertext) : DomainParameters
    {
        /// <summary>
        /// Asks for the answer as an <see cref="AuthenticatedAnswer"/>. Without it, a relay can answer in the HSM's place.
        /// </summary>
        public bool Authenticated { get; init; }

        /// <inheritdoc/>
        public override string Action => "domain-decrypt";
    }

    /// <summary>
    /// Decrypts with an RSA master key and PKCS#1 v1.5 (<c>domain-decrypt</c>, by a caller that may sign too). Answer: an
    /// <see cref="AuthenticatedAnswer"/> with what <see cref="RsaPkcs1Decryption"/> gives.
    /// </summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Master">The version of the master key; 0 for the newest.</param>
    /// <param name="Ciphertext">As many bytes as the modulus has.</param>
    public sealed record DecryptPkcs1(Hash256 Keys, uint Master, ReadOnlyMemory<byte> Ciphertext) : DomainParameters
    {
        /// <inheritdoc/>
        public override string Action => "domain-decrypt";
    }

    /// <summary>
    /// Signs (<c>domain-sign</c>): ed25519 the message; ecdsa-p256 (DER) and ecdsa-secp256k1 (r ‖ s ‖ recovery id, 65 bytes, low s)
    /// a digest of 32 bytes; RSA a <see cref="PssDigest"/>.
    /// </summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Master">The version of the master key; 0 for the newest.</param>
    /// <param name="Message">At most 64 KiB, or a digest.</param>
    public sealed record Sign(Hash256 Keys, uint Master, ReadOnlyMemory<byte> Message) : DomainParameters
    {
        /// <inheritdoc/>
        public override string Action => "domain-sign";
    }

    /// <summary>Signs with an RSA master key and PKCS#1 v1.5 (<c>domain-sign</c>).</summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Master">The version of the master key; 0 for the newest.</param>
    /// <param name="DigestInfo">A <see cref="Crypto.DigestInfo"/>; the enclave signs nothing else.</param>
    public sealed record SignPkcs1(Hash256 Keys, uint Master, ReadOnlyMemory<byte> DigestInfo) : DomainParameters
    {
        /// <inheritdoc/>
        public override string Action => "domain-sign";
    }

    /// <summary>Writes the next revision (<c>domain-rotate</c>): a new wrapping key for the newest Trust, the same master keys.</summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    /// <param name="Trust">The hash of the Trust that it shall stand under: the chain's newest.</param>
    /// <param name="NewMaster">Draws a new master key for new data.</param>
    /// <param name="Oldest">Drops master keys below this version: their data were re-wrapped. 0 drops none.</param>
    public sealed record Rotate(Hash256 Keys, Hash256 Trust, bool NewMaster, uint Oldest) : DomainParameters
    {
        /// <summary>The users of the next revision; null keeps them as they are.</summary>
        public DomainUsers? Users { get; init; }

        /// <inheritdoc/>
        public override string Action => "domain-rotate";
    }

    /// <summary>Has the grid serve the Domain no more (<c>domain-retire</c>). No enclave takes part: no secret is used.</summary>
    /// <param name="Keys">The hash of the Domain's keys.</param>
    public sealed record Retire(Hash256 Keys) : DomainParameters
    {
        /// <inheritdoc/>
        public override string Action => "domain-retire";
    }

    /// <summary>Writes them down.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().U8(Version);
        return (
            this switch
            {
                Create create => DomainUsers.Write(
                    writer
                        .U8(create.Users is null ? (byte)1 : (byte)8)
                        .U8((byte)create.Kind)
                        .Text(create.Owner)
                        .Hash(create.First)
                        .Hash(create.Trust),
                    create.Users
                ),
                Encrypt encrypt => writer
                    .U8(encrypt.Authenticated ? (byte)11 : (byte)2)
                    .Hash(encrypt.Keys)
                    .Fixed(encrypt.StreamPart.Span)
                    .Hash(encrypt.SessionKey)
                    .Fixed(encrypt.FileKey.Span),
                DecryptFile decrypt => writer.U8(decrypt.Authenticated ? (byte)12 : (byte)3).Hash(decrypt.Keys).Fixed(decrypt.Header.Span),
                DecryptData decrypt => writer
                    .U8(decrypt.Authenticated ? (byte)13 : (byte)4)
                    .Hash(decrypt.Keys)
                    .U32(decrypt.Master)
                    .Bytes(decrypt.Ciphertext.Span),
                DecryptPkcs1 decrypt => writer.U8(14).Hash(decrypt.Keys).U32(decrypt.Master).Bytes(decrypt.Ciphertext.Span),
                Sign sign => writer.U8(5).Hash(sign.Keys).U32(sign.Master).Bytes(sign.Message.Span),
                SignPkcs1 sign => writer.U8(10).Hash(sign.Keys).U32(sign.Master).Bytes(sign.DigestInfo.Span),
                Rotate rotate => DomainUsers.Write(
                    writer
                        .U8(rotate.Users is null ? (byte)6 : (byte)9)
                        .Hash(rotate.Keys)
                        .Hash(rotate.Trust)
                        .Flag(rotate.NewMaster)
                        .U32(rotate.Oldest),
                    rotate.Users
                ),
                Retire retire => writer.U8(7).Hash(retire.Keys),
                _ => throw new InvalidOperationException("An unlisted form."),
            }
        ).ToArray();
    }

    /// <summary>Reads them; <c>call.malformed</c> for anything but their one encoding.</summary>
    public static Outcome<DomainParameters> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (reader.U8() != Version)
            reader.Fail($"they are not of version {Version}");
        var parameters = Read(ref reader);
        return reader.End("the call's parameters", out var refusal, RefusalCode.CallMalformed) ? parameters! : refusal;
    }

    private static DomainParameters? Read(ref WireReader reader)
    {
        switch (reader.U8())
        {
            case 1:
                return ReadCreate(ref reader);
            case 2:
                return ReadEncrypt(ref reader);
            case 3:
                return ReadDecryptFile(ref reader);
            case 4:
                return ReadDecryptData(ref reader);
            case 5:
                return new Sign(reader.Hash(), reader.U32(), reader.Bytes(MessageLimit).ToArray());
            case 6:
                return ReadRotate(ref reader);
            case 7:
                return new Retire(reader.Hash());
            case 8:
                return ReadCreate(ref reader) with { Users = DomainUsers.Read(ref reader) };
            case 9:
                return ReadRotate(ref reader) with { Users = DomainUsers.Read(ref reader) };
            case 10:
                return new SignPkcs1(reader.Hash(), reader.U32(), reader.Bytes(DigestInfo.Limit).ToArray());
            case 11:
                return ReadEncrypt(ref reader) with { Authenticated = true };
            case 12:
                return ReadDecryptFile(ref reader) with { Authenticated = true };
            case 13:
                return ReadDecryptData(ref reader) with { Authenticated = true };
            case 14:
                return new DecryptPkcs1(reader.Hash(), reader.U32(), reader.Bytes(CiphertextLimit).ToArray());
            default:
                reader.Fail("their form is unknown");
                return null;
        }
    }

    private static Create ReadCreate(ref WireReader reader) =>
        new(ReadKind(ref reader), reader.Text(OwnerLimit), reader.Hash(), reader.Hash());

    private static Encrypt ReadEncrypt(ref WireReader reader) =>
        new(reader.Hash(), reader.Fixed(FileHeader.StreamPartLength).ToArray(), reader.Hash(), reader.Fixed(SealedFileKey).ToArray());

    private static DecryptFile ReadDecryptFile(ref WireReader reader) => new(reader.Hash(), reader.Fixed(FileHeader.Length).ToArray());

    private static DecryptData ReadDecryptData(ref WireReader reader) =>
        new(reader.Hash(), reader.U32(), reader.Bytes(CiphertextLimit).ToArray());

    private static Rotate ReadRotate(ref WireReader reader) => new(reader.Hash(), reader.Hash(), reader.Flag(), reader.U32());

    private static MasterKeyKind ReadKind(ref WireReader reader)
    {
        var kind = (MasterKeyKind)reader.U8();
        if (!Enum.IsDefined(kind))
            reader.Fail("the master key's kind is unknown");
        return kind;
    }
}
