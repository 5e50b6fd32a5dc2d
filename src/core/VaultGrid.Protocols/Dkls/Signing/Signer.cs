using System.Diagnostics;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// One signer's secrets and arithmetic over the four rounds (Dkls/SPEC.md, "Signing"), on bodies: one for each peer, by ascending place.
/// <see cref="SigningRounds"/> calls each round once and in order, and disposes of the signer at any end.
/// </summary>
[DebuggerDisplay("Signer(redacted)")]
internal sealed class Signer : IDisposable
{
    private readonly SecretScope _secrets;
    private readonly PrimeGroup _group;
    private readonly Hash256 _session;
    private readonly int _place;
    private readonly Pairing[] _pairings;
    private readonly SecretScalar _additiveShare; // λ_i·s_i
    private readonly SecretScalar _k;
    private readonly SecretScalar _phi;
    private readonly SecretBytes _salt;
    private readonly Hash256 _commitment;
    private Revealed? _revealed;

    /// <summary>Draws k_i, φ_i and the salt.</summary>
    /// <param name="share">The signer's share.</param>
    /// <param name="session">sid.</param>
    /// <param name="signers">The share index at each place.</param>
    /// <param name="links">The link with each peer.</param>
    /// <param name="draws">The source of random values.</param>
    /// <param name="secrets">Holds the leases, and gets the signer's secrets; it is disposed of with the signer.</param>
    public Signer(KeyShare share, Hash256 session, PartyIndex[] signers, IReadOnlyList<Link.Lease> links, IDraws draws, SecretScope secrets)
    {
        _secrets = secrets;
        (_group, _session, _place) = (share.Key.Group, session, Array.IndexOf(signers, share.Index));
        _pairings = [.. links.Select((link, at) => _secrets.Own(new Pairing(_group, session, _place, at < _place ? at : at + 1, link)))];
        _additiveShare = _secrets.Multiply(share.Secret, Lagrange.Coefficient(_group, signers, share.Index));
        _k = _secrets.Own(draws.Scalar("k", _group));
        _phi = _secrets.Own(draws.Scalar("phi", _group));
        _salt = _secrets.Own(draws.Bytes("salt", Hash256.Length));
        NoncePoint = _k.TimesGenerator();
        _commitment = Commit(session, _place, NoncePoint, _salt.Span);
    }

    /// <summary>R_i. It must not leave the enclave before the request is verified.</summary>
    public GroupElement NoncePoint { get; }

    /// <summary>The fault of a link that is burnt by now; else null.</summary>
    public SignerFault? Burnt => _pairings.Select(pairing => pairing.Burnt).FirstOrDefault(fault => fault is not null);

    /// <summary>C_i.</summary>
    public static Hash256 Commit(Hash256 session, int place, GroupElement noncePoint, ReadOnlySpan<byte> salt) =>
        DklsHash.Of("commit", [.. session.AsSpan(), (byte)place, .. noncePoint.Bytes], salt);

    /// <summary>Round 1.</summary>
    public byte[][] Extend(IDraws draws) => [.. _pairings.Select(pairing => pairing.Extend(_commitment, draws))];

    /// <summary>Round 2: checks the extensions, and answers them.</summary>
    public SignerFault? Answer(IReadOnlyList<ReadOnlyMemory<byte>> extensions, IDraws draws, out byte[][] answers)
    {
        var written = answers = [.. _pairings.Select(_ => new byte[Multiplication.AnswerLength])];
        return FirstFault((pairing, at) => pairing.Answer(extensions[at].Span, draws, written[at]));
    }

    /// <summary>The end of round 2: checks the answers.</summary>
    public SignerFault? TakeAnswers(IReadOnlyList<ReadOnlyMemory<byte>> answers) =>
        FirstFault((pairing, at) => pairing.TakeAnswer(answers[at].Span));

    /// <summary>Round 3, for a verified request.</summary>
    public byte[][] RevealInputs(SigningTarget target)
    {
        var x = _secrets.Add(_additiveShare, _place == 0 ? target.Tweak : _group.Zero);
        foreach (var pairing in _pairings)
            x = _secrets.Add(x, pairing.Zero!);
        var (point, view, salt) = (x.TimesGenerator(), View(target), new Hash256(_salt.Span));
        _revealed = new(target, view, x, point);
        return
        [
            .. _pairings.Select(pairing =>
                new InputsMessage(view, salt, pairing.Mask(0, _k, NoncePoint), pairing.Mask(1, x, point), pairing.Psi(_phi)).ToBytes()
            ),
        ];
    }

    /// <summary>Round 4: checks the peers' inputs, and computes R ‖ X′ ‖ u_i ‖ w_i.</summary>
    public SignerFault? Sign(IReadOnlyList<ReadOnlyMemory<byte>> bodies, out byte[] part)
    {
        part = [];
        var (target, view, x, keyPoint) = _revealed!;
        var messages = new InputsMessage[_pairings.Length];
        for (var at = 0; at < messages.Length; at++)
        {
            if (InputsMessage.From(_group, bodies[at].Span) is not { } message)
                return _pairings[at].Malformed();
            messages[at] = message;
        }

        // [view] Before any other check: signers that were told different things would accuse one another.
        if (messages.Any(message => message.View != view))
            return new SignerFault.Refused(
                new(RefusalCode.RequestConflict, "the signers have different commitments, requests or accounts")
            );

        var sums = new SecretScalar[messages.Length][];
        if (FirstFault((pairing, at) => pairing.TakeInputs(messages[at], out sums[at])) is { } fault)
            return fault;

        // [key]
        if (!GroupElement.Sum([keyPoint, .. messages.Select(message => message.Key.Point)]).Equals(target.Account))
            return new SignerFault.Accused(DklsCheck.Key, [.. _pairings.Select(pairing => pairing.Peer)]);

        var nonce = GroupElement.Sum([NoncePoint, .. messages.Select(message => message.Nonce.Point)]);
        if (nonce.IsIdentity || !_group.DecodeScalar(nonce.Bytes[1..]).Is(out var r, out _) || r.IsZero)
            return new SignerFault.Refused(new(RefusalCode.InputUnsupported, "the nonce point gives no r between 1 and the group's order"));

        // Φ = φ_i + Σ ψ; u_i = k_i·Φ + Σ (t_1 + d′_1); w_i = h·φ_i + r·(x_i·Φ + Σ (t_2 + d′_2))
        var mask = messages.Aggregate(_phi, (sum, message) => _secrets.Add(sum, message.Psi));
        var u = sums.Aggregate(_secrets.Multiply(_k, mask), (sum, pair) => _secrets.Add(sum, pair[0]));
        var v = sums.Aggregate(_secrets.Multiply(x, mask), (sum, pair) => _secrets.Add(sum, pair[1]));
        var w = _secrets.Add(_secrets.Multiply(_phi, target.Digest), _secrets.Multiply(v, r));
        part = new WireWriter().Element(nonce).Element(target.Account).Scalar(u.Reveal()).Scalar(w.Reveal()).ToArray();
        return null;
    }

    public void Dispose() => _secrets.Dispose();

    private Hash256 View(SigningTarget target)
    {
        var commitments = _pairings.Select(pairing => pairing.Commitment).ToList();
        commitments.Insert(_place, _commitment);
        var view = new WireWriter().Hash(_session);
        foreach (var commitment in commitments)
            view.Hash(commitment);
        return DklsHash.Of("view", view.Hash(target.Approved).Element(target.Account).Written);
    }

    private SignerFault? FirstFault(Func<Pairing, int, SignerFault?> check) =>
        _pairings.Select(check).FirstOrDefault(fault => fault is not null);

    // What round 3 has fixed: X is x_i, and Point is X_i.
    private sealed record Revealed(SigningTarget Target, Hash256 View, SecretScalar X, GroupElement Point);
}
