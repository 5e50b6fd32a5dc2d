using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client;

/// <summary>
/// An input that a key outside any grid is to sign, such as a recovered one. It is read as an enclave reads it, shown as approvers see it,
/// and its signatures are verified and put together as a grid's are. No private key comes here.
/// </summary>
public sealed class OfflineSignature
{
    private readonly ExpectedSignature _expected;

    private OfflineSignature(ExpectedSignature expected) => _expected = expected;

    /// <summary>The signatures to make, in order, each with a raw algorithm.</summary>
    public IReadOnlyList<SignInput> Parts =>
        _expected.Subject is SigningSubject.Document ? [.. _expected.Reading.Parts.Select(RawInput)] : [_expected.Input];

    /// <summary>Reads an input, and refuses one that can't be read or isn't the account's to sign.</summary>
    /// <param name="input">What is signed.</param>
    /// <param name="keyAt">The key's public key at a path; on secp256k1 with its extended key.</param>
    public static Outcome<OfflineSignature> Of(SignInput input, Func<DerivationPath, Outcome<PublicKeyInfo>> keyAt)
    {
        ArgumentNullException.ThrowIfNull(input);
        ArgumentNullException.ThrowIfNull(keyAt);
        var signer = keyAt(ExpectedSignature.AccountPath(input));
        if (!signer.Then(key => ExpectedSignature.Of(input, key)).Is(out var expected, out var refusal))
            return refusal;

        var cosigners = new List<PublicKeyInfo>();
        foreach (var path in expected.Cosigners)
        {
            if (!keyAt(path).Is(out var key, out refusal))
                return refusal;
            cosigners.Add(key);
        }

        return expected.With(cosigners).Then<OfflineSignature>(whole => new OfflineSignature(whole));
    }

    /// <summary>What the signatures let happen, in the words that approvers of a request for it would read.</summary>
    public IReadOnlyList<SummaryLine> Describe(KnownNames names)
    {
        ArgumentNullException.ThrowIfNull(names);
        var input = _expected.Input;

        // Only its subject and path are shown.
        var request = new SignRequest
        {
            Subject = _expected.Subject,
            Path = input.Path,
            Id = default,
            Key = default,
            Cluster = default,
            Policy = default,
            Revocations = 0,
            Expires = default,
            Purpose = "",
        };
        List<SummaryLine> lines = [new("algorithm", input.Algorithm.Name)];
        RequestSummary.AddSubject(request, input.Data.ToArray(), names, (label, value) => lines.Add(new(label, $"{value}")));
        return lines;
    }

    /// <summary>Verifies a signature for each of the <see cref="Parts"/>, and makes the signed transaction.</summary>
    /// <param name="signatures">In the parts' order. ECDSA on secp256k1 is r ‖ s ‖ recovery id.</param>
    public Outcome<SignResult.Signed> Complete(IReadOnlyList<ReadOnlyMemory<byte>> signatures)
    {
        ArgumentNullException.ThrowIfNull(signatures);
        return _expected.VerifyAll(signatures);
    }

    private static SignInput RawInput(Model.Effects.SigningPart part) =>
        new(part.Algorithm, part.Signed) { Path = part.Path, Tweak = part.Tweak };
}
