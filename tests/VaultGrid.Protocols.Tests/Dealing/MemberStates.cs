using System.Security.Cryptography;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// All states that one member of a refresh comes to. What it does in a state is found out once, by a real member that is brought there
/// again; from then on it is looked up, so that every order in which four members can act costs no more than the few hundred things that
/// each of them can do.
/// </summary>
internal sealed class MemberStates
{
    private readonly DealingCeremony _ceremony;
    private readonly PartyIndex _me;
    private readonly KeyShare _old;
    private readonly IStatementSigner _signer;
    private readonly SavedState _begun;
    private readonly List<Said> _log;
    private readonly Func<PartyIndex, SecretBytes> _shareOf;
    private readonly List<State> _states = [];
    private readonly Dictionary<string, int> _names = [];
    private readonly Dictionary<(int State, Input Input), int> _steps = [];

    /// <param name="ceremony">A refresh.</param>
    /// <param name="me">The member.</param>
    /// <param name="old">Its share.</param>
    /// <param name="signer">Its key; the same statement gets the same signature.</param>
    /// <param name="begun">Its state when it had dealt.</param>
    /// <param name="log">Everything that anybody ever said, in any order of events; grows.</param>
    /// <param name="shareOf">This member's share of a dealer.</param>
    public MemberStates(
        DealingCeremony ceremony,
        PartyIndex me,
        KeyShare old,
        IStatementSigner signer,
        SavedState begun,
        List<Said> log,
        Func<PartyIndex, SecretBytes> shareOf
    )
    {
        (_ceremony, _me, _old, _signer, _begun, _log, _shareOf) = (ceremony, me, old, signer, begun, log, shareOf);
        using var member = Begin();
        Find(member, null, null, "", 0, 0);
    }

    public int Count => _states.Count;

    public State this[int state] => _states[state];

    /// <summary>Brings the member something, or restarts it.</summary>
    /// <returns>The state that it is in then.</returns>
    public int Step(int state, Input input)
    {
        if (_steps.TryGetValue((state, input), out var known))
            return known;
        var from = _states[state];
        var member = Rebuild(from);
        Apply(ref member, input);
        using (member)
        {
            return _steps[(state, input)] = input.IsRestart
                ? Find(member, from, input, Name(member), 0, 0)
                : Find(member, from, input, from.Base, from.Heard | input.Messages, from.Shares | input.Shares);
        }
    }

    private int NumberOf(DealingOutput output)
    {
        var at = _log.FindIndex(said => said.From == _me && said.Kind == output.Kind && PublicBytes.Equal(said.Body, output.Body));
        if (at >= 0)
            return at;
        _log.Add(new Said(_me, output.Kind, output.Body));
        Assert.True(_log.Count <= 64, "a bit for each message is too few");
        return _log.Count - 1;
    }

    private DealingMember Begin() => DealingMember.Restore(_ceremony, _me, _me, _old, _begun, _signer).Value;

    private DealingMember Rebuild(State state)
    {
        var inputs = new Stack<Input>();
        for (var at = state; at.From is { } before; at = before)
            inputs.Push(at.By!.Value);
        var member = Begin();
        foreach (var input in inputs)
            Apply(ref member, input);
        return member;
    }

    private void Apply(ref DealingMember member, Input input)
    {
        if (input.IsRestart)
        {
            using var saved = member.Save();
            member.Dispose();
            member = DealingMember.Restore(_ceremony, _me, _me, _old, saved, _signer).Value;
            return;
        }

        for (var message = 0; message < _log.Count; message++)
        {
            if ((input.Messages >> message & 1) == 1)
                member.Receive(_log[message].From, _log[message].Kind, _log[message].Body);
        }

        foreach (var dealer in _ceremony.Dealers.Parameters.Indices.Where(dealer => (input.Shares >> dealer.Value & 1) == 1))
            member.ReceiveShare(dealer, _shareOf(dealer));
        member.Advance(input.Proposal);
        member.Kept();
    }

    // Two ways to the same state are one: what it was restarted with, has heard since, holds and has said.
    private int Find(DealingMember member, State? from, Input? by, string origin, ulong heard, int shares)
    {
        var version = member.Result?.Key.Transcript;
        var said = member.Said.Aggregate(0UL, (all, output) => all | (1UL << NumberOf(output)));
        var name = $"{origin}|{heard}|{shares}|{said}|{version}";
        if (_names.TryGetValue(name, out var known))
            return known;
        _states.Add(new State(from, by, origin, heard, shares, said, member.HasAcknowledged, version));
        return _names[name] = _states.Count - 1;
    }

    private static string Name(DealingMember member)
    {
        using var saved = member.Save();
        return Convert.ToHexString(SHA256.HashData(saved.PublicPart.Span).AsSpan(0, 8));
    }

    /// <summary>Something that was said to all.</summary>
    internal sealed record Said(PartyIndex From, DealingOutputKind Kind, byte[] Body);

    /// <summary>What a member is brought at once.</summary>
    /// <param name="Messages">By their numbers in the log, a bit for each.</param>
    /// <param name="Shares">The dealers whose shares come, a bit for each.</param>
    /// <param name="Dealers">
    /// The dealers that are proposed, a bit for each; 0 where it is only told to go on, null where nothing is proposed.
    /// </param>
    /// <param name="IsRestart">True where it is brought nothing, but restarted.</param>
    internal readonly record struct Input(ulong Messages, int Shares, int? Dealers, bool IsRestart = false)
    {
        public DealingProposal? Proposal =>
            Dealers is { } dealers
                ? new DealingProposal.Version([
                    .. Enumerable.Range(1, 30).Where(dealer => (dealers >> dealer & 1) == 1).Select(dealer => new PartyIndex(dealer)),
                ])
                : null;
    }

    /// <summary>One state, and the shortest way to it that was found.</summary>
    internal sealed record State(
        State? From,
        Input? By,
        string Base,
        ulong Heard,
        int Shares,
        ulong Said,
        bool HasAcknowledged,
        Hash256? Version
    );
}
