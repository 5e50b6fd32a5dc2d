using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>A client with a certificate of its own, who signs calls.</summary>
internal sealed class SharedClient(TestGrid grid, string name = "ops")
{
    private readonly ForgedCertificate _certificate = grid.Leaf(grid.RelayCa, CertificateIdentity.Client(name).Value);

    public string Identity => _certificate.Identity.Uri;

    /// <summary>Opens what is sealed to the last call's answer key.</summary>
    public P256AgreementKey AnswerKey { get; private set; } = P256AgreementKey.Generate();

    public KeyGrant May(KeyOperations operations) => KeyGrant.For(_certificate.Parsed, operations);

    public SignedCall Call(string action, Hash256 key, ReadOnlySpan<byte> parameters, Func<CallBody, CallBody>? change = null)
    {
        AnswerKey = P256AgreementKey.Generate();
        var body = new CallBody
        {
            Action = action,
            Target = new CallTarget.Key(key),
            Cluster = new ClusterId(1),
            Clusters = ClusterSet.Of(1, 2),
            Parameters = CallBody.HashOf(parameters),
            Expires = grid.In(CallBody.LongestLife),
            Nonce = RandomNumberGenerator.GetBytes(CallBody.NonceLength),
            AnswerKey = AnswerKey.PublicKey.Bytes.ToArray(),
        };
        var bytes = (change?.Invoke(body) ?? body).ToBytes();
        return new SignedCall(bytes, _certificate.Der, SignatureOf(CallBody.Statement(bytes)));
    }

    public CallDocument Sign(Hash256 key, SigningSubject.Message message, string path = "m", Func<CallBody, CallBody>? change = null)
    {
        var parameters = new SignParameters(message, DerivationPath.Parse(path).Value).ToBytes();
        return new CallDocument(Call(SignParameters.Action, key, parameters, change), parameters);
    }

    /// <summary>A call to sign a document within the key's rules; the document travels beside it.</summary>
    public CallDocument Sign(Hash256 key, SigningSubject.Document subject, string path, Func<CallBody, CallBody>? change = null)
    {
        var parameters = new SubjectParameters(subject, DerivationPath.Parse(path).Value).ToBytes();
        return new CallDocument(Call(SignParameters.Action, key, parameters, change), parameters);
    }

    /// <summary>A verdict as a silo brings it: as a clearance, whatever was signed.</summary>
    public Approval Judge(Hash256 sheet, DateTimeOffset time, bool clears = true)
    {
        var statement = VerdictStatement.For(sheet, clears, time, "case 17");
        return statement.ToApproval(_certificate.Der, SignatureOf(statement.ToBytes()));
    }

    private byte[] SignatureOf(byte[] statement) =>
        ((ECDsa)_certificate.Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
}
