namespace VaultGrid.Client.Secrets;

/// <summary>
/// One call to a shared key under a client's certificate, with a one-time answer key of its own where what comes back is secret.
/// </summary>
internal sealed class CallPen : IDisposable
{
    private readonly P256AgreementKey? _answerKey;
    private readonly TlsIdentity _identity;
    private readonly VerifiedKey _key;
    private ReadOnlyMemory<byte> _body;

    /// <param name="identity">Who calls.</param>
    /// <param name="key">The key.</param>
    /// <param name="isAnswerSecret">True where what comes back is sealed to this call.</param>
    public CallPen(TlsIdentity identity, VerifiedKey key, bool isAnswerSecret) =>
        (_identity, _key, _answerKey) = (identity, key, isAnswerSecret ? P256AgreementKey.Generate() : null);

    /// <summary>Signs.</summary>
    public KeyCall Sign(string action, byte[] parameters, DateTimeOffset now)
    {
        var call = OwnCall.Sign(_identity, action, _key.Key, _key.Cluster, _key.Clusters, parameters, _answerKey, now);
        _body = call.Body;
        return call;
    }

    /// <summary>Opens an evaluation that was sealed to this call; null where it is not.</summary>
    public SecretBytes? Open(KeyEvaluation evaluation)
    {
        if (_answerKey is null || evaluation.Share is < 1 or > HolderSet.Limit)
            return null;
        var header = EvaluateAnswer.Header(_body.Span, evaluation.Version, (byte)evaluation.Share);
        return SealedBox.Open(_answerKey, header, header, evaluation.Sealed.Span).Is(out var secret, out _) ? secret : null;
    }

    public void Dispose() => _answerKey?.Dispose();
}
