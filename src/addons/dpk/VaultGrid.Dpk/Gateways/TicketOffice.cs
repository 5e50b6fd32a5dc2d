namespace VaultGrid.Dpk;

/// <summary>A module's tickets: it issues them as a gateway and redeems them as a server.</summary>
public sealed class TicketOffice
{
    private static readonly TimeSpan ClockDifference = TimeSpan.FromMinutes(5);

    private readonly DeviceModule _module;

    internal TicketOffice(DeviceModule module) => _module = module;

    /// <summary>Draws a key for a device of this gateway and a server, with the ticket that the device passes on.</summary>
    public async Task<Outcome<(Ticket Ticket, PreSharedKey Key)>> IssueAsync(
        DeviceId device,
        DeviceId server,
        CancellationToken cancellationToken = default
    )
    {
        if (await CheckOwnAsync(device, cancellationToken) is { } refused)
            return refused;
        if (!(await _module.Registry.LookupAsync(server, cancellationToken)).Is(out var serverKey, out var refusal))
            return refusal;
        return Ticket.Issue(_module.Network, _module.Id, _module.Keys, device, server, serverKey, _module.Now);
    }

    /// <summary>Checks a ticket for this server and opens it, once. From then on <see cref="DeviceModule.FindKey"/> has its key.</summary>
    public async Task<Outcome<PreSharedKey>> RedeemAsync(Ticket ticket, CancellationToken cancellationToken = default)
    {
        var now = _module.Now;
        if (ticket.Server != _module.Id)
            return new Refusal(RefusalCode.DpkReplayed, $"the ticket is for {ticket.Server}, and this is {_module.Id}");
        if (ticket.Expires <= now || ticket.Expires > now + Ticket.Lifetime + ClockDifference)
            return new Refusal(RefusalCode.DpkExpired, $"the ticket ends at {ticket.Expires:u}, and now is {now:u}");
        if (
            !(await _module.Registry.ListedAsync(ticket.Gateway, key => ticket.IsSignedBy(key, _module.Network), cancellationToken)).Is(
                out var gateway,
                out var refusal
            )
        )
            return refusal.Code == RefusalCode.DpkReplaced
                ? new Refusal(RefusalCode.DpkForged, $"{ticket.Gateway} did not sign this ticket")
                : refusal;
        if (await CheckSpeaksAsync(gateway, ticket.Device, cancellationToken) is { } refused)
            return refused;
        if (!new SpentTickets(_module.Folder.Tickets).TrySpend(ticket, now))
            return new Refusal(RefusalCode.DpkReplayed, "the ticket was redeemed before");
        if (!ticket.Open(_module.Network, _module.Keys).Is(out var opened, out refusal))
            return refusal;
        _module.Ring.Add(opened);
        return opened;
    }

    /// <summary>Null where the registry lets this gateway speak for a device; otherwise why not.</summary>
    public async Task<Refusal?> CheckOwnAsync(DeviceId device, CancellationToken cancellationToken = default) =>
        (await _module.Registry.ListedAsync(_module.Id, key => key == _module.PublicKey, cancellationToken)).Is(
            out var own,
            out var refusal
        )
            ? await CheckSpeaksAsync(own, device, cancellationToken)
            : refusal;

    /// <summary>
    /// The key with which a constrained device reaches this gateway over TLS-PSK; its PSK identity is its own. Rotation doesn't change it.
    /// </summary>
    public SecretBytes LinkKey(DeviceId device)
    {
        using var master = KeyFile.Read(_module.Folder.Links);
        return master.Derive("dpk-link", device.Hash.ToArray());
    }

    private async Task<Refusal?> CheckSpeaksAsync(RegistryEntry gateway, DeviceId device, CancellationToken cancellationToken)
    {
        if (!(await _module.Registry.EntryAsync(device, cancellationToken)).Is(out var entry, out var refusal))
            return refusal;

        // The device may have gone to a successor since it was cached.
        var mayBeStale = entry.IsTaken && !gateway.SpeaksFor(entry);
        if (mayBeStale && !(await _module.Registry.RefreshAsync(device, cancellationToken)).Is(out entry, out refusal))
            return refusal;
        return gateway.SpeaksFor(entry)
            ? null
            : new Refusal(RefusalCode.DpkGateway, $"the registry doesn't let {gateway.Id} speak for {device}");
    }
}
