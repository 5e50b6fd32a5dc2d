using System.Security.Cryptography;

namespace VaultGrid.Client;

/// <summary>Calls on keys that a client signs with its own certificate, without people's approvals.</summary>
public static class OwnCall
{
    // What has no secret in its answer needs no key of its own: nobody ever opens with this one, its private half is gone.
    internal static readonly Lazy<byte[]> NoAnswerKey = new(() =>
    {
        using var key = P256AgreementKey.Generate();
        return key.PublicKey.Bytes.ToArray();
    });

    /// <summary>
    /// A call to sign a document, where the rules of the key's policy have a permit for this client (docs/build/rules.md). It is filed like
    /// a request that needs no approvals:
    /// <c>grid.ExecuteApprovedAsync(call, [])</c>, within <see cref="CallBody.LongestLife"/>. The same call again answers the same, and
    /// costs nothing of any limit.
    /// </summary>
    /// <param name="identity">Who calls.</param>
    /// <param name="key">The hash of the key's creation record.</param>
    /// <param name="clusters">The key's cluster, or all that hold it together.</param>
    /// <param name="asked">The document, by its hash, and the account that signs.</param>
    /// <param name="document">The document.</param>
    /// <param name="now">The time.</param>
    public static RequestSubmission ToSign(
        TlsIdentity identity,
        Hash256 key,
        IReadOnlyCollection<ClusterId> clusters,
        SubjectParameters asked,
        ReadOnlyMemory<byte> document,
        DateTimeOffset now
    )
    {
        ArgumentNullException.ThrowIfNull(identity);
        ArgumentNullException.ThrowIfNull(clusters);
        ArgumentNullException.ThrowIfNull(asked);
        var several = ClusterSet.TryCreate(clusters, out var set) ? set : null;
        var call = Sign(identity, SignParameters.Action, key, several?.All[0] ?? clusters.Single(), several, asked.ToBytes(), null, now);
        return new RequestSubmission(
            new CallDocument(new SignedCall(call.Body, call.Certificate, call.Signature), call.Parameters).ToBytes(),
            document
        );
    }

    /// <summary>Draws a nonce and signs; secrets in the answer are sealed to the answer key.</summary>
    internal static KeyCall Sign(
        TlsIdentity identity,
        string action,
        Hash256 key,
        ClusterId cluster,
        ClusterSet? clusters,
        byte[] parameters,
        P256AgreementKey? answerKey,
        DateTimeOffset now
    )
    {
        var body = new CallBody
        {
            Action = action,
            Target = new CallTarget.Key(key),
            Cluster = cluster,
            Clusters = clusters,
            Parameters = CallBody.HashOf(parameters),
            Expires = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()) + CallBody.LongestLife,
            Nonce = RandomNumberGenerator.GetBytes(CallBody.NonceLength),
            AnswerKey = answerKey?.PublicKey.Bytes.ToArray() ?? NoAnswerKey.Value,
        }.ToBytes();
        var signature = identity.SignStatement(CallBody.Statement(body), out var signer);
        return new KeyCall(body, signer.Der, signature, parameters);
    }
}
