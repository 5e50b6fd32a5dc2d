namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>The members' session keys, to which shares are sealed. An enclave has a new one after each restart.</summary>
internal sealed class MemberKeys
{
    private readonly Dictionary<NodeId, SignedStatement> _current = [];
    private readonly List<SignedStatement> _changes = [];

    public IReadOnlyList<SignedStatement> Current => [.. _current.Values];

    public int Changes => _changes.Count;

    public SignedStatement Of(CeremonyMember member) => _current[member.Node];

    public bool Has(CeremonyMember member) => _current.ContainsKey(member.Node);

    /// <summary>True if the member has to tell its key before its next call: whoever is opened again may have been restarted.</summary>
    public bool MustAsk(CeremonyMember member) =>
        !member.IsOpen && (member.Stage is not null || member.Refusal is not null || !Has(member));

    public IReadOnlyList<SignedStatement> NewTo(CeremonyMember member) => member.Told == 0 ? Current : [.. _changes.Skip(member.Told)];

    /// <summary>Takes what a member said when it was asked for its key.</summary>
    /// <returns>False if it refused.</returns>
    public bool Take(CeremonyMember member, Outcome<SignedStatement> said)
    {
        if (!said.Is(out var key, out var refusal))
        {
            member.OnKeyRefused(refusal);
            return false;
        }

        if (_current.TryGetValue(member.Node, out var known))
        {
            if (PublicBytes.Equal(known.Statement.Span, key.Statement.Span))
                return true;
            member.OnRestarted();
        }

        _current[member.Node] = key;
        _changes.Add(key);
        return true;
    }
}
