namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// The members of one ceremony with seeded generators, on a network that loses nothing. Member i is dealer i and receiver i, where the
/// ceremony has them.
/// </summary>
internal sealed class Members : IDisposable
{
    public Members(DealingCeremony ceremony, NodeKeys keys, IReadOnlyDictionary<PartyIndex, KeyShare>? old)
    {
        All = ceremony.Dealers.Parameters.Indices.Union(ceremony.Receivers.Parameters.Indices).ToDictionary(index => index, Start);

        // As in an enclave, a holder deals its old share only after it has begun.
        DealingMember Start(PartyIndex index)
        {
            var (deals, isResharing) = (ceremony.Dealers.Parameters.Has(index), ceremony.Kind == DealingKind.Reshare);
            var member = DealingMember.Start(
                ceremony,
                deals && !isResharing ? index : null,
                ceremony.Receivers.Parameters.Has(index) ? index : null,
                isResharing ? null : old?[index],
                keys.Of(index.Value - 1),
                new SeededGenerator($"{ceremony.Kind} {index.Value}")
            );
            if (deals && isResharing)
                member.DealShare(old![index]);
            return member;
        }
    }

    public Dictionary<PartyIndex, DealingMember> All { get; }

    public Dictionary<PartyIndex, KeyShare> Shares =>
        All.Where(pair => pair.Value.Result is not null).ToDictionary(pair => pair.Key, pair => pair.Value.Result!);

    /// <summary>What a member says in place of what it should; null for nothing.</summary>
    public Func<PartyIndex, DealingOutput, byte[]?> Says { get; set; } = (_, output) => output.Body;

    /// <summary>The share that a dealer gives a receiver in place of the right one, which this takes over.</summary>
    public Func<PartyIndex, PartyIndex, SecretBytes, SecretBytes> Gives { get; set; } = (_, _, share) => share;

    public Members Run()
    {
        while (All.SelectMany(pair => pair.Value.Advance(null).Select(output => (pair.Key, output))).ToList() is [_, ..] said)
        {
            foreach (var (from, output) in said)
                Bring(from, output);
        }

        return this;
    }

    public void Dispose()
    {
        foreach (var member in All.Values)
            member.Dispose();
    }

    private void Bring(PartyIndex from, DealingOutput output)
    {
        if (Says(from, output) is not { } body)
            return;
        foreach (var (to, member) in All.Where(pair => pair.Key != from))
        {
            member.Receive(from, output.Kind, body);
            if (output.Kind == DealingOutputKind.Dealing && member.Receiver is not null)
                member.ReceiveShare(from, Gives(from, to, All[from].ShareFor(to)));
        }
    }
}
