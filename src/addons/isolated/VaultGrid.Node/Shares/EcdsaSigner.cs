using VaultGrid.Model.Effects;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Node;

/// <summary>One holder's six cycles of an ECDSA signature (Tunnels/SPEC.md, "ECDSA in shares").</summary>
/// <remarks>
/// Two answers to two letters of one round give the key away. So a session notes each letter, and computes nothing from it until the
/// same process has committed that note.
/// </remarks>
/// <param name="vault">The node.</param>
/// <param name="order">The order, which approvals and rules admit.</param>
/// <param name="key">The key.</param>
/// <param name="count">Counts the payment against the rules' totals, or says why not.</param>
internal sealed class EcdsaSigner(NodeVault vault, AdmittedOrder order, UserKey key, Func<Refusal?> count)
{
    public Outcome<Served> Advance(SigningPart part)
    {
        order.Account.IsChanged = true;
        return order.Round.Length == 0
            ? Open()
            : Wired
                .Parse<EcdsaExchange>(order.Round)
                .Then(round => EcdsaPair.Of(vault, key, order.Hash, round))
                .Then(pair => Answer(pair, part));
    }

    // Each opening has a seed of its own, also for the same instruction: a session that has ended must never be replayed.
    private Served Open()
    {
        key.Sessions.EndAll(stored => new EcdsaSession(stored).Expires <= vault.Now);
        var value = new byte[Hash256.Length];
        vault.Random.GetBytes(value);
        key.Sessions.Begin(EcdsaSession.NameOf(order.Hash, new Hash256(value)), () =>
            EcdsaSession.Draw(vault.Random, order.Instruction.Expires)
        );
        return new Served(value, Remark: "round");
    }

    private Outcome<Served> Answer(EcdsaPair pair, SigningPart part)
    {
        var name = EcdsaSession.NameOf(order.Hash, pair.OwnValue);
        if (key.Sessions.Find(name) is not { } stored)
            return new Refusal(RefusalCode.SessionUnknown, "this node has no open session for this signature");
        if (!pair.OpenLetters().Is(out var letters, out var refusal))
            return refusal;

        var session = new EcdsaSession(stored);
        byte[][] heard = [pair.SigningHeader.Bytes.ToArray(), .. letters];
        if (session.Heard.Count > heard.Length)
            return new Refusal(RefusalCode.SessionMismatch, "the session is past this round");
        if (!session.Heard.Begins(heard))
            return End(new Refusal(RefusalCode.SessionAborted, "the session has had other signers or another letter, and has ended"));
        session.Heard = Transcript.Of(heard);
        if (!order.IsCommitted)
            return Served.AfterCommit;

        using var share = key.ShareAt(order.Target.Node);
        using var replay = new DklsReplay(share, pair, new ApprovedMessage(order.Hash, part.Digest.AsSpan(), part.Path), session);
        if (!replay.Run(letters).Is(out var said, out refusal))
            return End(refusal);
        if (letters.Count == EcdsaExchange.Pieces.Count)
            return End(count() is { } forbidden ? forbidden : new Served(said[^1], new Meter(Signatures: 1)));
        session.Said = Transcript.Of(said);
        return pair.Seal(letters.Count, said[^1]).Then<Served>(piece => new Served(piece, Remark: "round"));

        Outcome<Served> End(Outcome<Served> outcome)
        {
            key.Sessions.Take(name)!.Dispose();
            return outcome;
        }
    }
}
