using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>Converts between an input and the request that administrators approve for it.</summary>
internal static class SigningRequests
{
    // Longer transactions travel beside the request: in hex they would fill it.
    private const int LongestInline = 16 * 1024;

    private static readonly TimeSpan UsualLifetime = TimeSpan.FromDays(1);

    /// <summary>Writes the request, unless no approvals could get it signed.</summary>
    public static Outcome<RequestDocument> Write(
        GridCaller caller,
        PolicyKeyState key,
        ExpectedSignature expected,
        Authorisation.Approvals terms
    )
    {
        var now = caller.Time.GetUtcNow();
        var lifetime = terms.Lifetime ?? UsualLifetime + (key.Policy.Rules?.Rules.Max(rule => rule.Delay) ?? TimeSpan.Zero);
        if (
            (
                CheckTerms(terms.Purpose, lifetime)
                ?? CheckSize(expected)
                ?? CheckExpiry(expected, now)
                ?? CheckPolicy(key.Policy, expected)
            ) is
            { } refusal
        )
            return refusal;
        if (caller.Authorities?.Current.ListNumber(CertificateRole.AdminCa, null, now) is not { } revocations)
            return new Refusal(
                RefusalCode.RevocationsMissing,
                "a request names the Admin CA's revocation list, and the caller's CA bundle has none"
            );

        var input = expected.Input;
        var isInline =
            input.Algorithm.InPolicies == SigningAlgorithm.EthereumTransaction
            && input is { Data.Length: <= LongestInline, PayeePath: null };
        return RequestDocument.Of(
            new SignRequest
            {
                Id = RequestId.At(now, RandomNumberGenerator.GetBytes(16)),
                Cluster = key.Clusters[0],
                Clusters = ClusterSet.TryCreate(key.Clusters, out var several) ? several : null,
                Policy = key.Policy.Hash(),
                Revocations = revocations,
                Expires = DateTimeOffset.FromUnixTimeSeconds((now + lifetime).ToUnixTimeSeconds()),
                Purpose = terms.Purpose,
                Key = key.Hash,
                Path = input.Path,
                Subject = isInline ? new SigningSubject.EthereumTransaction(input.Data) : expected.Subject,
            }
        );
    }

    /// <summary>The input of a request. Only its document comes from the grid, and the request names that by hash.</summary>
    public static Outcome<SignInput> InputOf(RequestDocument document, RequestStatus filed) =>
        filed.Hash == document.Hash ? InputOf((SignRequest)document.Request, filed.Document ?? default) : OtherBytes(document.Request);

    /// <summary>The same with the document at hand.</summary>
    public static Outcome<SignInput> InputOf(SignRequest request, ReadOnlyMemory<byte> beside)
    {
        if (request.Subject is SigningSubject.Document named && named.Hash != Hash256.Sha256(beside.Span))
            return OtherBytes(request);
        var data = request.Subject switch
        {
            SigningSubject.Digest digest => digest.Value.ToArray(),
            SigningSubject.EthereumTransaction transaction => transaction.Unsigned,
            SigningSubject.Message message => message.Bytes,
            _ => beside,
        };
        return new SignInput(request.Algorithm, data)
        {
            Path = request.Path,
            Tweak = (request.Subject as SigningSubject.Message)?.Tweak,
            MayBeOfOtherAccount = true,
        };
    }

    public static Refusal? CheckSize(ExpectedSignature expected) =>
        expected.Subject is SigningSubject.Message { Bytes.Length: > SigningSubject.Message.Limit and var length }
            ? new Refusal(
                RefusalCode.InputTooLarge,
                $"a message has at most {SigningSubject.Message.Limit} bytes, not {length}: sign its hash"
            )
            : null;

    /// <summary>A signature that the chain no longer takes would still count against a limit.</summary>
    public static Refusal? CheckExpiry(ExpectedSignature expected, DateTimeOffset now) =>
        expected.Reading.Expires is { } end && end <= now
            ? new Refusal(
                RefusalCode.InputMalformed,
                $"the transaction expired at {UtcTime.Format(end)}: check that the chain doesn't have it, and build it anew"
            )
            : null;

    private static Refusal OtherBytes(Request request) =>
        new(RefusalCode.RequestConflict, $"the grid has filed other bytes under the id {request.Id}");

    private static Refusal? CheckTerms(string purpose, TimeSpan lifetime)
    {
        if (lifetime > Request.LongestLife)
            return new Refusal(
                RefusalCode.RequestExpiryTooFar,
                $"a request is valid for at most {Request.LongestLife.Days} days, not {lifetime}"
            );
        var fault = purpose.Length > Request.PurposeLimit ? $"it has {purpose.Length}" : PlainText.FirstUnseen(purpose);
        return fault is null
            ? null
            : new Refusal(
                RefusalCode.RequestMalformed,
                $"a purpose is one line of at most {Request.PurposeLimit} plain characters; {fault}"
            );
    }

    // Enclaves decide. This only spares administrators a request that can't succeed.
    private static Refusal? CheckPolicy(KeyPolicy policy, ExpectedSignature expected)
    {
        var input = expected.Input;
        foreach (var path in expected.Reading.Parts.Select(part => part.Path).DefaultIfEmpty(input.Path))
        {
            if (policy.CheckUse(input.Algorithm.InPolicies!.Value, path).Refusal is { } excluded)
                return excluded;
        }

        if (policy.Rules is not { } rules)
            return null;
        if (!SigningReader.Read(expected.Subject, input.Path, input.Data.Span, rules.Book).Is(out var reading, out var refusal))
            return refusal;
        var self =
            expected.Subject is SigningSubject.Document { Account: null } document && reading.Parts.Length == 1
                ? document.Algorithm.Family()?.AddressOf(input.Path, expected.Key.Bytes.Span)
                : null;

        // Only enclaves derive the payee, so each may be the key's own here.
        var ownPayees = input.PayeePath is null ? [null] : reading.Effects.Select(effect => effect.Beneficiary);

        // A permit that names callers is for their own calls alone.
        return ownPayees.Any(payee =>
            rules.Judge(reading, self, policy.Quorum, payee) is Judgement.Permitted { Settlement: var settlement }
            && settlement.Effects.All(effect => effect.Permits.Any(permit => permit.Callers.IsEmpty))
        )
            ? null
            : new Refusal(RefusalCode.PolicyRules, $"the rules of '{policy.KeyId}' don't permit this, whoever approves it");
    }
}
