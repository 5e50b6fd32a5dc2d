using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Gives callers from outside the grid as far as its rights let them (docs/reference/rights.md). One for a process.</summary>
/// <param name="grains">The grain engine.</param>
/// <param name="time">Measures how old copies are.</param>
public sealed class RightsGate(IGrainFactory grains, TimeProvider time)
{
    private readonly RightsView _rights = new(grains, time);
    private readonly KeyRegister _keys = new(grains, time);
    private readonly SiteRegister _sites = new(grains, time);

    /// <summary>The key manager of DPK, where there is one.</summary>
    public IDeviceRegistrar? Devices { get; init; }

    /// <summary>The grid for a caller whose certificate was verified.</summary>
    /// <param name="caller">Who calls.</param>
    /// <param name="relay">The relay that says so; null where the caller is connected here.</param>
    /// <param name="hops">How many relays the call has passed.</param>
    /// <param name="name">What the request history calls the two.</param>
    public IVaultGrid For(CertificateIdentity caller, CertificateIdentity? relay, int hops, string name) =>
        new VaultGridClient(GuardOf(caller, relay, hops, name));

    /// <summary>The grid for a caller who left work to it.</summary>
    public IVaultGrid For(WebhookOwner owner) => new VaultGridClient(GuardOf(owner));

    /// <summary>Why such a caller may not execute a request now; null where it may.</summary>
    public async Task<Refusal?> CheckExecuteAsync(WebhookOwner owner, ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        var needs = new Requirement.OnRequest(Right.Execute, request);
        return (await GuardOf(owner).AccessAsync(needs, cancellationToken).ConfigureAwait(false)).Is(out var access, out var refusal)
            ? await access.RequestAsync(Right.Execute, request, cancellationToken).ConfigureAwait(false)
            : refusal;
    }

    /// <summary>An event that was read for such a caller, or why the caller may no longer see it.</summary>
    public Task<Outcome<GridEvent>> CheckEventAsync(WebhookOwner owner, GridEvent news, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(news);
        return GuardOf(owner).CheckEventAsync(news, cancellationToken);
    }

    internal Guard GuardOf(CertificateIdentity caller, CertificateIdentity? relay, int hops, string name) =>
        new(grains, _rights, _keys, _sites, Devices, caller, relay, hops, name);

    private Guard GuardOf(WebhookOwner owner)
    {
        ArgumentNullException.ThrowIfNull(owner);
        var (caller, relay, hops) = owner;
        var through = relay is null ? null : CertificateIdentity.Parse(relay).Value;
        var name = relay is null ? caller : $"{caller} via {relay}";
        return GuardOf(CertificateIdentity.Parse(caller).Value, through, hops, name);
    }
}
