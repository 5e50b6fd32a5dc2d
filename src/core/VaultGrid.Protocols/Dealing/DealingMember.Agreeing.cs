namespace VaultGrid.Protocols;

/// <content>Acknowledgements, and the version that follows from them.</content>
public sealed partial class DealingMember
{
    // An honest receiver says more each time, so no more often than there are dealers. What a carrier brings again must not take the room
    // of that.
    private void AddAcknowledgement(Acknowledgement ack)
    {
        var known = _acknowledgements.FindAll(other => other.From == ack.From);
        if (
            known.Count < _ceremony.Dealers.Parameters.Parties
            && !known.Exists(other => other.Held.SequenceEqual(ack.Held))
            && ack.IsSigned(_ceremony)
        )
            _acknowledgements.Add(ack);
    }

    private void Acknowledge(bool afterDeadline)
    {
        var held = _receiver!.Holding.Count;

        // After the first time at once: what it says it holds is what it holds.
        if (
            Result is not null
            || held <= _acknowledged
            || !_receiver.HaveEnoughDealt
            || (!afterDeadline && _acknowledged == 0 && !Expected.All(_receiver.Holds))
        )
            return;
        _acknowledged = held;
        if (_progress == DealingProgress.None)
            _progress = DealingProgress.Gathered;
        var acknowledgement = _receiver.Acknowledge(_signer);
        _acknowledgements.Add(acknowledgement);
        Say(DealingOutputKind.Acknowledgement, acknowledgement.ToBytes());
    }

    private void Conclude(DealingProposal? proposal)
    {
        if (Result is not null)
            return;
        var all = Expected;
        var everybody = _ceremony.Receivers.Parameters.Parties;
        var dealers = all.All(dealer => _receiver!.IsAcknowledged(dealer, _acknowledgements, everybody))
            ? all
            : (proposal as DealingProposal.Version)?.Dealers;
        if (dealers is null)
            return;
        if (_receiver!.Conclude(dealers, _acknowledgements).Is(out var share, out var fault))
            (Result, Starved, _progress) = (share, null, DealingProgress.Decided);
        else if (proposal is DealingProposal.Version)
            Starved = fault is ProtocolFault.Missing && _receiver.Agree(dealers, _acknowledgements).Is(out var key, out _) ? key : null;
    }
}
