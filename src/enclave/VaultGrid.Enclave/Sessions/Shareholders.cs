using VaultGrid.Protocols;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Which shares the participants of a session hold, and this enclave's own.</summary>
internal static class Shareholders
{
    /// <summary>The index of each participant's share; <c>session.mismatch</c> for who holds none.</summary>
    public static Outcome<PartyIndex[]> Of(Share part, SessionHeader header)
    {
        var indices = new PartyIndex[header.Participants.Count];
        for (var i = 0; i < indices.Length; i++)
        {
            var participant = header.Participants[i];
            var share = 0;
            while (
                share < part.Holders.Length
                && (part.Holders[share].Node.Cluster.Number != participant.Cluster || part.Holders[share].Node.Index != participant.Node)
            )
                share++;
            if (share == part.Holders.Length)
                return new Refusal(RefusalCode.SessionMismatch, $"{participant} holds no share of this version of the key");
            indices[i] = new PartyIndex(share + 1);
        }

        return indices;
    }

    /// <summary>A peer that has a holder's number and not its device key.</summary>
    /// <remarks>
    /// With ECDSA every peer is looked at: such a device could replace the holder's link, and raise alarms in its name. With other kinds,
    /// a pinned cluster looks at the peers of other clusters, which none of its records names.
    /// </remarks>
    public static SessionPeer? Impostor(VaultKey key, IEnumerable<SessionPeer> peers, VaultState state)
    {
        if (key.Material is not Share part)
            return null;
        var hasLinks = key.Birth.Kind.Protocol() == DklsProtocol.Name;
        return peers
            .Where(peer => hasLinks ? peer.Node != state.Node : state.NamesDevices && peer.Node.Cluster != state.Node.Cluster)
            .FirstOrDefault(peer => part.Holders.Any(holder => holder.Node == peer.Node && holder.Device != peer.Device.Hash));
    }

    /// <summary>These holders with the device keys that the key's version names for them.</summary>
    public static DklsHolder[] WithDevices(VaultKey key, PartyIndex[] indices) =>
        Array.ConvertAll(indices, index => new DklsHolder(index, ((Share)key.Material).Holders[index.Value - 1].Device));

    /// <summary>Opens a protocol with this enclave's share and the participants' indices. The session keeps a lease of the share.</summary>
    public static Outcome<SessionOpening> Open(
        VaultKey key,
        SessionHeader header,
        Func<OpenSharedShare, PartyIndex[], Outcome<SessionStep>> open
    )
    {
        if (!Of((Share)key.Material, header).Is(out var indices, out var refusal))
            return refusal;
        if (!key.LeaseShare(out var lease).Is(out _, out refusal))
            return refusal;
        if (open(lease.Value, indices).Is(out var first, out refusal))
            return new SessionOpening(first, lease);
        lease.Dispose();
        return refusal;
    }
}
