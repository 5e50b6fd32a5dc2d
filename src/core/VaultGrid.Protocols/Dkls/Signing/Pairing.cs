using System.Diagnostics;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// One signer's dealings with one peer in one session: a multiplication as Alice, one as Bob, and the checks of both. Every verdict on the
/// peer is given under the lock of their link. Members are called once each, in the order in which they stand.
/// </summary>
/// <param name="group">The key's group.</param>
/// <param name="session">sid.</param>
/// <param name="place">The signer's place.</param>
/// <param name="peer">The peer's place.</param>
/// <param name="link">Their link, leased for as long as this object is used.</param>
[DebuggerDisplay("Pairing(redacted)")]
internal sealed class Pairing(PrimeGroup group, Hash256 session, int place, int peer, Link.Lease link) : IDisposable
{
    private const int ZeroOffset = 2 * Hash256.Length;
    private const int ExtensionOffset = ZeroOffset + PrimeGroup.ScalarLength;
    private const int FirstLength = ExtensionOffset + Extension.Length;

    private readonly SecretScope _secrets = new();
    private Hash256 _ownCommitment;
    private ExtensionDigest? _sent;
    private SecretBytes? _choices; // b
    private SecretScalar? _beta;
    private (SecretScalar Alpha, SecretScalar T)[] _asAlice = [];
    private SecretScalar[] _asBob = []; // d_1, d_2

    /// <summary>The peer's place.</summary>
    public int Peer => peer;

    /// <summary>C_j, from round 2 on.</summary>
    public Hash256 Commitment { get; private set; }

    /// <summary>z_ij − z_ji, from round 2 on.</summary>
    public SecretScalar? Zero { get; private set; }

    /// <summary>The fault of a link that is burnt by now; else null.</summary>
    public SignerFault? Burnt => link.IsBurnt ? new SignerFault.Unlinked(peer) : null;

    private LimbField Field => group.Field.Limbs;

    private Hash256 OwnColumnKey => Extension.ColumnKey(session, link.Id, alice: peer, bob: place, _ownCommitment);

    /// <summary>Round 1, as Bob: link ‖ C_i ‖ z_ij ‖ E.</summary>
    public byte[] Extend(Hash256 ownCommitment, IDraws draws)
    {
        _ownCommitment = ownCommitment;
        Zero = _secrets.Own(draws.Scalar("z", group, peer));
        _choices = _secrets.Own(draws.Bytes("b", Extension.ColumnLength, peer));

        var body = new byte[FirstLength];
        link.Id.CopyTo(body);
        ownCommitment.CopyTo(body.AsSpan(Hash256.Length));
        Zero.Bytes.CopyTo(body.AsSpan(ZeroOffset, PrimeGroup.ScalarLength));
        using var secrets = link.Open();
        _sent = Extension.Write(secrets, OwnColumnKey, _choices, body.AsSpan(ExtensionOffset));
        return body;
    }

    /// <summary>Round 2, as Alice: checks the peer's body of round 1, and writes the answer.</summary>
    public SignerFault? Answer(ReadOnlySpan<byte> body, IDraws draws, Span<byte> answer)
    {
        if (body.Length != FirstLength || !group.DecodeScalar(body[ZeroOffset..ExtensionOffset]).Is(out var zero, out _))
            return Malformed();

        // [link]
        if (new Hash256(body[..Hash256.Length]) != link.Id)
            return new SignerFault.Unlinked(peer);
        Commitment = new Hash256(body[Hash256.Length..ZeroOffset]);
        Zero = _secrets.Add(Zero!, -zero);

        // [extension]
        var extension = body[ExtensionOffset..];
        var k1 = Extension.ColumnKey(session, link.Id, alice: place, bob: peer, Commitment);
        var digest = Extension.Digest(k1, extension);
        using var secrets = link.Open();
        using var rows = Extension.AlicesRows(secrets, k1, extension);
        using var expected = Extension.ExpectedProof(secrets, digest, rows);
        if (Compare(DklsCheck.Extension, expected, Extension.Proof(extension)) is { } fault)
            return fault;

        using var alpha = DrawAlpha(draws);
        using var t = Multiplication.Answer(Field, digest.PadKey(_ownCommitment), rows, secrets.Delta, alpha, answer);
        _asAlice = [.. Enumerable.Range(0, 2).Select(e => (_secrets.ScalarAt(group, alpha, e), _secrets.ScalarAt(group, t, e)))];
        return null;
    }

    /// <summary>The end of round 2, as Bob: checks the peer's answer.</summary>
    public SignerFault? TakeAnswer(ReadOnlySpan<byte> answer)
    {
        using var choices = _choices!;
        if (!Multiplication.IsAnswer(Field, answer))
            return Malformed();

        // [rows]
        using var secrets = link.Open();
        using var rows = Extension.BobsRows(secrets, OwnColumnKey);
        var received = Multiplication.Receive(Field, _sent!.PadKey(Commitment), rows, choices, answer);
        using var shares = received.Shares;
        using var expected = received.ExpectedProof;
        if (Compare(DklsCheck.Rows, expected, Multiplication.Proof(answer)) is { } fault)
            return fault;

        _beta = _secrets.ScalarAt(group, shares, 0);
        _asBob = [_secrets.ScalarAt(group, shares, 1), _secrets.ScalarAt(group, shares, 2)];
        return null;
    }

    /// <summary>Round 3, as Alice: γ_e and Γ_e of her input, k_i for e = 0 and x_i for e = 1.</summary>
    public MaskedInput Mask(int e, SecretScalar input, GroupElement point) =>
        new(point, _secrets.Subtract(input, _asAlice[e].Alpha).Reveal(), _asAlice[e].T.TimesGenerator());

    /// <summary>Round 3, as Bob: ψ = φ_i − β.</summary>
    public PublicScalar Psi(SecretScalar phi) => _secrets.Subtract(phi, _beta!).Reveal();

    /// <summary>Round 4: checks the peer's opening and inputs.</summary>
    /// <param name="message">The peer's message of round 3.</param>
    /// <param name="sums">t_1 + d′_1 and t_2 + d′_2, where there is no fault.</param>
    public SignerFault? TakeInputs(InputsMessage message, out SecretScalar[] sums)
    {
        sums = [];

        // [opening]
        var opened = Signer.Commit(session, peer, message.Nonce.Point, message.Salt.AsSpan());
        if (Judge(DklsCheck.Opening, () => opened == Commitment) is { } unopened)
            return unopened;

        // [input] d′_e·G + Γ_e = β·(R_j or X_j). One verdict on both: which of them failed stays unknown.
        MaskedInput[] inputs = [message.Nonce, message.Key];
        SecretScalar[] d = [.. inputs.Select((input, e) => _secrets.Add(_asBob[e], _secrets.Multiply(_beta!, input.Offset)))];
        using var left = Encode(inputs.Select((input, e) => d[e].TimesGenerator() + input.Share));
        using var right = Encode(inputs.Select(input => input.Point.Multiply(_beta!)));
        if (Compare(DklsCheck.Input, left, right.Span) is { } inconsistent)
            return inconsistent;

        sums = [.. d.Select((share, e) => _secrets.Add(_asAlice[e].T, share))];
        return null;
    }

    /// <summary>Burns the link for a body that has not the form of its round.</summary>
    public SignerFault Malformed() => Judge(DklsCheck.Form, () => false)!;

    public void Dispose() => _secrets.Dispose();

    private SecretBytes DrawAlpha(IDraws draws)
    {
        using var alpha = new SecretBuffer();
        foreach (var name in (ReadOnlySpan<string>)["alpha1", "alpha2", "alpha3"])
        {
            using var component = draws.Scalar(name, group, peer);
            component.WriteTo(alpha);
        }
        return alpha.ToSecret();
    }

    // The identity has no encoding: zeros stand for it.
    private SecretBytes Encode(IEnumerable<GroupElement> points)
    {
        using var encoded = new SecretBuffer();
        foreach (var point in points)
            encoded.Write(point.IsIdentity ? new byte[group.ElementLength] : point.Bytes);
        return encoded.ToSecret();
    }

    private SignerFault? Compare(DklsCheck check, SecretBytes expected, ReadOnlySpan<byte> actual)
    {
        using var copy = new SecretBytes(actual.Length);
        actual.CopyTo(copy.Span);
        return Judge(check, () => CryptographicOperations.FixedTimeEquals(expected.Span, copy.Span));
    }

    private SignerFault? Judge(DklsCheck check, Func<bool> holds) =>
        link.Judge(holds) switch
        {
            Verdict.Passed => null,
            Verdict.Failed => new SignerFault.Accused(check, [peer]),
            Verdict.Withheld => new SignerFault.Unlinked(peer),
            _ => throw new InvalidOperationException("An unlisted verdict."),
        };
}
