using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;

namespace VaultGrid.Timing;

/// <summary>The two sides of a DKLs multiplication, with choice bits of all zeros (the fixed secret) or of all ones.</summary>
/// <remarks>Whether a check would pass doesn't change the work, so messages and seeds are random. Only the secret differs.</remarks>
internal static class DklsTimings
{
    /// <summary>Alice checks an extension and answers it, with such a Δ.</summary>
    public static TimedOperation Alice(LimbField field, bool isFixed)
    {
        var link = NewLink(Filled(LinkSecrets.DeltaLength, isFixed));
        var alpha = SecretBytes.Random(Pads.Width * PrimeGroup.ScalarLength);
        var (extension, answer) = (RandomNumberGenerator.GetBytes(Extension.Length), new byte[Multiplication.AnswerLength]);
        return new TimedOperation(CheckAndAnswer, link, alpha);

        void CheckAndAnswer()
        {
            var digest = Extension.Digest(default, extension);
            using var rows = Extension.AlicesRows(link, default, extension);
            Extension.ExpectedProof(link, digest, rows).Dispose();
            Multiplication.Answer(field, digest.PadKey(default), rows, link.Delta, alpha, answer).Dispose();
        }
    }

    /// <summary>Bob extends with such a b, and checks an answer.</summary>
    public static TimedOperation Bob(LimbField field, bool isFixed)
    {
        var link = NewLink(SecretBytes.Random(LinkSecrets.DeltaLength));
        var choices = Filled(Extension.ColumnLength, isFixed);
        var (extension, answer) = (new byte[Extension.Length], RandomNumberGenerator.GetBytes(Multiplication.AnswerLength));
        return new TimedOperation(ExtendAndCheck, link, choices);

        void ExtendAndCheck()
        {
            var digest = Extension.Write(link, default, choices, extension);
            using var rows = Extension.BobsRows(link, default);
            var (shares, proof) = Multiplication.Receive(field, digest.PadKey(default), rows, choices, answer);
            shares.Dispose();
            proof.Dispose();
        }
    }

    private static LinkSecrets NewLink(SecretBytes delta)
    {
        var link = new LinkSecrets(default, delta);
        foreach (var seeds in (SecretBytes[])[link.Own, link.Zeros, link.Ones])
            RandomNumberGenerator.Fill(seeds.Span);
        return link;
    }

    private static SecretBytes Filled(int length, bool withZeros) =>
        SecretBytes.Take(Enumerable.Repeat(withZeros ? byte.MinValue : byte.MaxValue, length).ToArray());
}
