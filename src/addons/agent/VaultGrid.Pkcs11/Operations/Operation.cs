namespace VaultGrid.Pkcs11;

/// <summary>An operation between its C_…Init and its end. It collects the input; the default value is no operation.</summary>
internal unsafe struct Operation
{
    private const int CurveSignatureLength = 64;

    private OperationKind _kind;
    private MechanismType _mechanism;
    private ulong _key;
    private int _signatureLength;
    private int _pssLength;
    private ulong _waitMinutes;
    private Sha256 _sha256;
    private Sha512 _sha512;
    private NativeList<byte> _input;

    public bool IsActive { get; private set; }

    /// <summary>True after C_…Update, from when on only C_…Final may end it.</summary>
    public bool IsMultiPart { get; set; }

    /// <summary>The output's length; for decryption its upper bound.</summary>
    public readonly int OutputLength =>
        _kind switch
        {
            OperationKind.Digest => HashLength,
            OperationKind.Decrypt => Math.Max(0, _signatureLength - _mechanism.PaddingLength()),
            _ => _signatureLength,
        };

    private readonly int HashLength => Mechanisms.HashLength(_mechanism);

    /// <summary>Checks mechanism and key, and begins. Needs the gate.</summary>
    public ReturnValue Begin(OperationKind kind, Slot slot, Mechanism mechanism, ulong key)
    {
        if (IsActive)
            return ReturnValue.OperationActive;
        if (!Mechanisms.Offers(slot, mechanism.Type) || !Mechanisms.Serves(mechanism.Type, kind))
            return ReturnValue.MechanismInvalid;
        if (!Mechanisms.HasSupportedParameters(mechanism))
            return ReturnValue.MechanismParamInvalid;

        if (kind != OperationKind.Digest)
        {
            if (!ObjectCache.TryFind(slot, key, out var found) || found.Has(AttributeType.Class, (ulong)ObjectClass.Certificate))
                return ReturnValue.KeyHandleInvalid;
            if (!found.Has(AttributeType.KeyType, (ulong)Mechanisms.Family(mechanism.Type)))
                return ReturnValue.KeyTypeInconsistent;
            if (!found.Has(UsageFlag(kind)))
                return ReturnValue.KeyFunctionNotPermitted;
            if (!found.Has(AttributeType.AllowedMechanisms, (ulong)mechanism.Type))
                return ReturnValue.MechanismInvalid;
            _signatureLength = found.TryGet(AttributeType.Modulus, out var modulus) ? modulus.Length : CurveSignatureLength;
            _waitMinutes = found.Number(AttributeType.WaitMinutes);
        }

        (_kind, _mechanism, _key) = (kind, mechanism.Type, key);
        _pssLength = _mechanism == MechanismType.RsaPkcsPss ? Mechanisms.PssLength(mechanism) : 0;
        _sha256 = Sha256.Begin();
        _sha512 = Sha512.Begin(HashLength);
        IsActive = true;
        return ReturnValue.Ok;
    }

    public ReturnValue Add(byte* data, ulong length)
    {
        if (data is null && length > 0)
            return ReturnValue.ArgumentsBad;
        if (HashLength > 0)
        {
            if (HashLength == Sha256.Length)
                _sha256.Add(data, length);
            else
                _sha512.Add(data, length);
            return ReturnValue.Ok;
        }

        if (_kind == OperationKind.Decrypt && length != (ulong)_signatureLength)
            return ReturnValue.EncryptedDataLenRange;
        if (length > (ulong)(RequestHeader.MaximumData - _input.Count))
            return ReturnValue.DataLenRange;
        return _input.TryAdd(new ReadOnlySpan<byte>(data, (int)length)) ? ReturnValue.Ok : ReturnValue.HostMemory;
    }

    /// <summary>Computes the output, which the caller disposes. Call it outside the gate: all but digests ask the agent.</summary>
    public ReturnValue Run(ReadOnlySpan<byte> signature, out NativeList<byte> output)
    {
        output = default;
        Span<byte> digest = stackalloc byte[HashLength];
        if (HashLength == Sha256.Length)
            _sha256.Finish(digest);
        else if (HashLength > 0)
            _sha512.Finish(digest);
        scoped var input = HashLength > 0 ? digest : _input.Items;

        // The agent tells the hash by the digest's length.
        if (_pssLength > 0 && input.Length != _pssLength)
            return ReturnValue.DataLenRange;
        if (_kind != OperationKind.Digest)
            return AgentClient.Call(Request(_kind), _key, _mechanism, input, signature, out output, _waitMinutes);
        return output.TryAdd(digest) ? ReturnValue.Ok : ReturnValue.HostMemory;
    }

    public void DropInput() => _input.Dispose();

    public void End()
    {
        DropInput();
        this = default;
    }

    private static AttributeType UsageFlag(OperationKind kind) =>
        kind switch
        {
            OperationKind.Sign => AttributeType.Sign,
            OperationKind.Verify => AttributeType.Verify,
            OperationKind.Encrypt => AttributeType.Encrypt,
            _ => AttributeType.Decrypt,
        };

    private static RequestKind Request(OperationKind kind) =>
        kind switch
        {
            OperationKind.Sign => RequestKind.Sign,
            OperationKind.Verify => RequestKind.Verify,
            OperationKind.Encrypt => RequestKind.Encrypt,
            _ => RequestKind.Decrypt,
        };
}
