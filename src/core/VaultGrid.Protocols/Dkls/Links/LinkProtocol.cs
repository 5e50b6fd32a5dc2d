using System.Security.Cryptography;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The session in which two holders make a link: no request, and one message each (Dkls/SPEC.md, "Link").</summary>
public static class LinkProtocol
{
    /// <summary>The name in session headers.</summary>
    public const string Name = "dkls-link";

    /// <summary>The version in session headers.</summary>
    public const byte Version = 1;

    /// <summary>The only round.</summary>
    public const byte Round = 1;

    /// <summary>Opens this enclave's part with its message.</summary>
    /// <param name="share">This enclave's share, which hedges the random values.</param>
    /// <param name="links">Gets the link when the peer's message has come.</param>
    /// <param name="header">The session; its subject is <see cref="SessionSubject.Presign"/>.</param>
    /// <param name="place">This enclave's place: 0 or 1.</param>
    /// <param name="holders">The two participants, in their order.</param>
    /// <param name="random">A cryptographic generator.</param>
    /// <returns>The first step, or a refusal before any secret is drawn.</returns>
    public static Outcome<SessionStep> Open(
        KeyShare share,
        LinkTable links,
        SessionHeader header,
        int place,
        IReadOnlyList<DklsHolder> holders,
        RandomNumberGenerator random
    )
    {
        ArgumentNullException.ThrowIfNull(share);
        ArgumentNullException.ThrowIfNull(links);
        ArgumentNullException.ThrowIfNull(header);
        ArgumentNullException.ThrowIfNull(holders);
        if (header.Protocol != Name || header.ProtocolVersion != Version || header.ShareVersion != share.Key.Version)
            return new Refusal(RefusalCode.StateConflict, "the header is of another protocol, or another version of the key");
        if (header.Subject is not SessionSubject.Presign)
            return new Refusal(RefusalCode.RequestConflict, "a link is made without a request");
        if (!DklsHolder.AreParticipants(holders, 2, share, header, place))
            return new Refusal(RefusalCode.InputMalformed, "a link is made by two different holders of the key, this one among them");

        var mail = new DklsMail(header, place);
        var transfers = new BaseOt(header.Hash, place, new HedgedDraws(share, header.Hash, random));
        var party = new AwaitsPeer(mail, new(transfers), links, holders[1 - place]);
        return new SessionStep.Continues(party, [mail.To(1 - place, Round, transfers.Body)]);
    }

    private sealed class AwaitsPeer(DklsMail mail, Once<BaseOt> state, LinkTable links, DklsHolder peer) : ISessionParty
    {
        public SessionStep Receive(SessionInput input)
        {
            using var transfers = state.Take();
            if (!mail.FromAll(input, Round).Is(out var messages, out var refusal))
                return DklsMail.Refuse(refusal);
            if (transfers.Finish(messages[0].Body) is not { } secrets)
                return mail.Accuse(DklsCheck.Form, mail.Peers);
            links.Add(mail.Header, peer, secrets);
            return new SessionStep.Ends([]);
        }

        public void Dispose() => state.Dispose();
    }
}
