using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

internal static class ForgedHistory
{
    /// <summary>A key's history with a change that no enclave carried out, signed by a relay, if the change follows it.</summary>
    public static KeyEvidence With(KeyEvidence history, PerformCall change, TestGrid papers)
    {
        if (KeyPolicy.Parse(change.Document.Span).Value.Predecessor != history.PolicyHash)
            return history;
        var (relay, now) = (papers.Leaf(papers.RelayCa, CertificateIdentity.Relay("liar").Value), papers.In(TimeSpan.Zero));
        var statement = ApprovedRecord.Statement(change.Request.Span, change.Document.Span, now);
        var signature = ((ECDsa)relay.Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        var record = new ApprovedRecord(change.Request, change.Approvals, change.Document, now, relay.Der, signature);
        return history with { Changes = [.. history.Changes, record] };
    }
}
