using System.Diagnostics.CodeAnalysis;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>Sorts the packets of one try by receiver and round, and says when a signer has all that its next step takes. Pure.</summary>
internal sealed class PacketRouter(ISessionFlow flow, int signers)
{
    private readonly HashSet<(byte Round, byte Sender, byte Receiver)> _seen = [];
    private readonly Dictionary<(int Place, byte Round), List<SessionPacket>> _inboxes = [];
    private readonly List<DueStep> _due = [];
    private readonly HashSet<int> _stepping = [];
    private readonly List<SessionPacket> _published = [];

    /// <summary>The packets for the coordinator, broadcasts among them.</summary>
    public IReadOnlyList<SessionPacket> Published => _published;

    /// <summary>Takes a packet from the signer at a place.</summary>
    /// <returns>False where it is in another's name, for nobody, or the second of its round for its receiver.</returns>
    public bool TryPost(int sender, SessionPacket packet)
    {
        var isPublic = packet.Receiver == SessionPacket.Coordinator;
        var hasReceiver = isPublic || (packet.Receiver < signers && packet.Receiver != sender);
        if (packet.Sender != sender || !hasReceiver || !_seen.Add((packet.Round, packet.Sender, packet.Receiver)))
            return false;

        if (!isPublic)
        {
            Deliver(packet.Receiver, packet);
            return true;
        }

        _published.Add(packet);
        for (var place = 0; place < signers; place++)
        {
            if (place != sender && flow.IsBroadcast(packet.Round))
                Deliver(place, packet);
        }

        return true;
    }

    /// <summary>Makes the first steps after a presignature due, with the broadcasts that waited for the request.</summary>
    public void Resume(byte round, ImmutableArray<SessionPacket> broadcasts)
    {
        _published.AddRange(broadcasts);
        foreach (var place in Enumerable.Range(0, signers).Where(place => flow.BeginsRequest(place, signers)))
            _due.Add(new DueStep(place, round, [.. broadcasts.Where(packet => packet.Round == round && packet.Sender != place)]));
    }

    /// <summary>Takes out a step that is due, of a signer that has none under way.</summary>
    /// <remarks>A fast peer's next packet can come early, and an enclave ends a session whose steps overtake each other.</remarks>
    public bool TryTakeStep([NotNullWhen(true)] out DueStep? step)
    {
        step = _due.Find(due => !_stepping.Contains(due.Place));
        if (step is null)
            return false;
        _due.Remove(step);
        _stepping.Add(step.Place);
        return true;
    }

    /// <summary>Notes that a step was answered.</summary>
    public void End(DueStep step) => _stepping.Remove(step.Place);

    private void Deliver(int place, SessionPacket packet)
    {
        if (!_inboxes.TryGetValue((place, packet.Round), out var inbox))
            _inboxes[(place, packet.Round)] = inbox = [];
        inbox.Add(packet);
        if (inbox.Count == flow.Takes(packet.Round, signers))
            _due.Add(new DueStep(place, packet.Round, [.. inbox]));
    }
}

/// <summary>The packets of one round for the signer at a place.</summary>
internal sealed record DueStep(int Place, byte Round, IReadOnlyList<SessionPacket> Packets);
