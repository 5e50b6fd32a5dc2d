namespace VaultGrid.Pkcs11;

/// <summary>An operation between its C_…Init and its end. It collects the input; the default value is no operation.</summary>
internal unsafe struct Operation
{
    private const int CurveSignatureLength = 64;
    private const int OaepOverhead = (2 * Sha256.Length) + 2;

    private OperationKind _kind;
    private MechanismType _mechanism;
    private ulong _key;
    private int _signatureLength;
    private Sha256 _hash;
    private NativeList<byte> _input;

    public bool IsActive { get; private set; }

    /// <summary>True after C_…Update, from when on only C_…Final may end it.</summary>
    public bool IsMultiPart { get; set; }

    /// <summary>The output's length; for decryption its upper bound.</summary>
    public readonly int OutputLength =>
        _kind switch
        {
            OperationKind.Digest => Sha256.Length,
            OperationKind.Decrypt => Math.Max(0, _signatureLength - OaepOverhead),
            _ => _signatureLength,
        };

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
        }

        (_kind, _mechanism, _key) = (kind, mechanism.Type, key);
        _hash = Sha256.Begin();
        IsActive = true;
        return ReturnValue.Ok;
    }

    public ReturnValue Add(byte* data, ulong length)
    {
        if (data is null && length > 0)
            return ReturnValue.ArgumentsBad;
        if (Mechanisms.Hashes(_mechanism))
        {
            _hash.Add(data, length);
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
        scoped var input = _input.Items;
        Span<byte> digest = stackalloc byte[Sha256.Length];
        if (Mechanisms.Hashes(_mechanism))
        {
            _hash.Finish(digest);
            input = digest;
        }

        if (_kind != OperationKind.Digest)
            return AgentClient.Call(Request(_kind), _key, _mechanism, input, signature, out output);
        output = default;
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
