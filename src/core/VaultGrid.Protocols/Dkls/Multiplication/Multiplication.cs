using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// Turns the rows of an extension into additive shares t_e + d_e = α_e·β, e = 1, 2 (Dkls/SPEC.md, "Multiplication"). Scalars are 32 bytes,
/// big-endian, modulo any order of 256 bits.
/// </summary>
internal static class Multiplication
{
    /// <summary>Bytes of Q ‖ v ‖ μ.</summary>
    public const int AnswerLength = QLength + Scalar + Hash256.Length;

    private const int Rows = Extension.Rows;
    private const int Scalar = LimbScalar.Length;
    private const int QRowLength = Pads.Width * Scalar;
    private const int QLength = Rows * QRowLength;
    private const int BatchLength = Pads.Batch * Extension.RowLength;

    // Frames of their own, which the caller wipes, and no interim code with other timing.
    private const MethodImplOptions OnSecrets = MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization;

    /// <summary>μ of an answer.</summary>
    public static ReadOnlySpan<byte> Proof(ReadOnlySpan<byte> answer) => answer[^Hash256.Length..];

    /// <summary>True if an answer has its length, and all its scalars are below the order.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool IsAnswer(LimbField field, ReadOnlySpan<byte> answer)
    {
        if (answer.Length != AnswerLength)
            return false;
        for (var at = 0; at <= QLength; at += Scalar)
        {
            if (!field.IsReduced(LimbScalar.FromBigEndian(answer[at..])))
                return false;
        }
        return true;
    }

    /// <summary>Alice answers: writes Q ‖ v ‖ μ.</summary>
    /// <param name="field">The scalars.</param>
    /// <param name="k3">The key of the pads.</param>
    /// <param name="rows">W; W ⊕ Δ afterwards.</param>
    /// <param name="delta">Δ.</param>
    /// <param name="alpha">α1 ‖ α2 ‖ α3.</param>
    /// <param name="answer">Gets the answer.</param>
    /// <returns>t_1 ‖ t_2.</returns>
    public static SecretBytes Answer(LimbField field, Hash256 k3, SecretBytes rows, SecretBytes delta, SecretBytes alpha, Span<byte> answer)
    {
        // A block for each component of T: the arena keeps blocks of this size, and would map one of three times the size anew.
        using var t1 = new SecretBytes(Rows * Scalar);
        using var t2 = new SecretBytes(Rows * Scalar);
        using var t3 = new SecretBytes(Rows * Scalar);
        WriteQ(field, k3, rows.Span, delta.Span, alpha.Span, [t1, t2, t3], answer);

        var challenge = new Challenge(field, k3, answer[..QLength]);
        WriteProof(challenge, alpha.Span, Limbs(t1), Limbs(t2), t3.Span, answer[QLength..]);

        Span<LimbScalar> gadget = stackalloc LimbScalar[Rows];
        challenge.WriteGadget(answer[QLength..], gadget);
        var shares = new SecretBytes(2 * Scalar);
        WriteNegatedSum(field, gadget, Limbs(t1), shares.Span);
        WriteNegatedSum(field, gadget, Limbs(t2), shares.Span[Scalar..]);
        StackResidue.Wipe();
        return shares;
    }

    /// <summary>Bob takes an answer that <see cref="IsAnswer"/>. His shares count only if its μ is the expected one.</summary>
    /// <param name="field">The scalars.</param>
    /// <param name="k3">The key of the pads.</param>
    /// <param name="rows">V.</param>
    /// <param name="choices">b.</param>
    /// <param name="answer">Q ‖ v ‖ μ.</param>
    /// <returns>β ‖ d_1 ‖ d_2, and the μ that an honest Alice has sent. After a lie that depends on b, so it is a secret.</returns>
    public static (SecretBytes Shares, SecretBytes ExpectedProof) Receive(
        LimbField field,
        Hash256 k3,
        SecretBytes rows,
        SecretBytes choices,
        ReadOnlySpan<byte> answer
    )
    {
        var challenge = new Challenge(field, k3, answer[..QLength]);
        Span<LimbScalar> gadget = stackalloc LimbScalar[Rows];
        challenge.WriteGadget(answer[QLength..], gadget);
        var (shares, proof) = (new SecretBytes(3 * Scalar), new SecretBytes(Hash256.Length));
        WriteBobsShares(field, k3, challenge, gadget, rows.Span, choices.Span, answer, shares.Span, proof.Span);
        StackResidue.Wipe();
        return (shares, proof);
    }

    private static Span<LimbScalar> Limbs(SecretBytes block) => MemoryMarshal.Cast<byte, LimbScalar>(block.Span);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static LimbScalar ScalarAt(ReadOnlySpan<byte> scalars, int index) => LimbScalar.FromBigEndian(scalars[(index * Scalar)..]);

    // T_m = pad(m, W_m); Q_m = T_m − pad(m, W_m ⊕ Δ) + α.
    [MethodImpl(OnSecrets)]
    private static void WriteQ(
        LimbField field,
        Hash256 k3,
        Span<byte> rows,
        ReadOnlySpan<byte> delta,
        ReadOnlySpan<byte> alpha,
        ReadOnlySpan<SecretBytes> t,
        Span<byte> q
    )
    {
        using var ownPads = new Pads(field);
        using var otherPads = new Pads(field);
        for (var first = 0; first < Rows; first += Pads.Batch)
        {
            var batch = rows.Slice(first * Extension.RowLength, BatchLength);
            var own = ownPads.Of(k3, first, batch);
            for (var at = 0; at < BatchLength; at += Extension.RowLength)
                Bits.Xor(batch.Slice(at, Extension.RowLength), delta);
            var other = otherPads.Of(k3, first, batch);

            for (var e = 0; e < Pads.Width; e++)
            {
                var component = Limbs(t[e]);
                var input = ScalarAt(alpha, e);
                for (var i = 0; i < Pads.Batch; i++)
                {
                    var (m, at) = (first + i, (i * Pads.Width) + e);
                    component[m] = own[at];
                    field.Add(field.Subtract(own[at], other[at]), input).WriteBigEndian(q[((m * QRowLength) + (e * Scalar))..]);
                }
            }
        }
    }

    // v = dot(α); μ = H(dot(T_0), …). Each dot takes the place of its T_m,3, which nothing needs afterwards.
    [MethodImpl(OnSecrets)]
    private static void WriteProof(
        Challenge challenge,
        ReadOnlySpan<byte> alpha,
        ReadOnlySpan<LimbScalar> t1,
        ReadOnlySpan<LimbScalar> t2,
        Span<byte> dots,
        Span<byte> vAndMu
    )
    {
        var t3 = MemoryMarshal.Cast<byte, LimbScalar>(dots);
        for (var m = 0; m < Rows; m++)
            challenge.Dot(t1[m], t2[m], t3[m]).WriteBigEndian(dots[(m * Scalar)..]);
        challenge.Dot(ScalarAt(alpha, 0), ScalarAt(alpha, 1), ScalarAt(alpha, 2)).WriteBigEndian(vAndMu);
        challenge.HashRows(dots).CopyTo(vAndMu[Scalar..]);
    }

    // t_e = −Σ g_m·T_m,e.
    [MethodImpl(OnSecrets)]
    private static void WriteNegatedSum(LimbField field, ReadOnlySpan<LimbScalar> gadget, ReadOnlySpan<LimbScalar> t, Span<byte> share) =>
        field.Subtract(default, field.SumOfProducts(gadget, t)).WriteBigEndian(share);

    // D_m = pad(m, V_m) + b_m·Q_m; β = Σ g_m·b_m; d_e = Σ g_m·D_m,e; μ = H(dot(D_0) − b_0·v, …).
    [MethodImpl(OnSecrets)]
    private static void WriteBobsShares(
        LimbField field,
        Hash256 k3,
        Challenge challenge,
        ReadOnlySpan<LimbScalar> gadget,
        ReadOnlySpan<byte> rows,
        ReadOnlySpan<byte> choices,
        ReadOnlySpan<byte> answer,
        Span<byte> shares,
        Span<byte> proof
    )
    {
        var v = LimbScalar.FromBigEndian(answer[QLength..]);
        using var pads = new Pads(field);
        using var dots = new SecretBytes(Rows * Scalar);
        using var block1 = new SecretBytes(Rows * Scalar);
        using var block2 = new SecretBytes(Rows * Scalar);
        var d1 = Limbs(block1);
        var d2 = Limbs(block2);
        LimbScalar beta = default;
        for (var first = 0; first < Rows; first += Pads.Batch)
        {
            var pad = pads.Of(k3, first, rows.Slice(first * Extension.RowLength, BatchLength));
            for (var m = first; m < first + Pads.Batch; m++, pad = pad[Pads.Width..])
            {
                var bit = (ulong)Bits.At(choices, m);
                var q = answer.Slice(m * QRowLength, QRowLength);
                d1[m] = field.Add(pad[0], ScalarAt(q, 0).TimesBit(bit));
                d2[m] = field.Add(pad[1], ScalarAt(q, 1).TimesBit(bit));
                var d3 = field.Add(pad[2], ScalarAt(q, 2).TimesBit(bit));
                field.Subtract(challenge.Dot(d1[m], d2[m], d3), v.TimesBit(bit)).WriteBigEndian(dots.Span[(m * Scalar)..]);
                beta = field.Add(beta, gadget[m].TimesBit(bit));
            }
        }

        beta.WriteBigEndian(shares);
        field.SumOfProducts(gadget, d1).WriteBigEndian(shares[Scalar..]);
        field.SumOfProducts(gadget, d2).WriteBigEndian(shares[(2 * Scalar)..]);
        challenge.HashRows(dots.Span).CopyTo(proof);
    }
}
