using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>A participant of a session, as the enclave has verified it.</summary>
/// <param name="Index">The index of its share.</param>
/// <param name="Device">The hash of its device key, which its links belong to.</param>
public readonly record struct DklsHolder(PartyIndex Index, Hash256 Device)
{
    /// <summary>True for exactly <paramref name="count"/> distinct holders of the share's key, with the share's own at the place.</summary>
    internal static bool AreParticipants(IReadOnlyList<DklsHolder> holders, int count, KeyShare share, SessionHeader header, int place) =>
        holders.Count == count
        && header.Participants.Count == count
        && holders.DistinctBy(holder => holder.Index).Count() == count
        && holders.DistinctBy(holder => holder.Device).Count() == count
        && holders.All(holder => share.Key.Parameters.Has(holder.Index))
        && holders.ElementAtOrDefault(place).Index == share.Index;
}
