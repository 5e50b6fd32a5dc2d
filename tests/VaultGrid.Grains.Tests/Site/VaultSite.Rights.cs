using VaultGrid.Client.Grains;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Grains.Tests;

/// <content>Callers from outside, and their rights.</content>
internal sealed partial class VaultSite
{
    /// <summary>The grid as a relay of its own gives it to somebody, such as <c>client/desk</c>.</summary>
    public IVaultGrid As(string caller)
    {
        var identity = CertificateIdentity.Parse(CertificateIdentity.Scheme + caller).Value;
        return new RightsGate(Grains, TestClock.Current).For(identity, null, 0, identity.Uri);
    }

    /// <summary>The request for the next rights: these lines, and everything for <c>client/ops</c>.</summary>
    public async Task<(ChangeRightsRequest Request, byte[] Document)> NextRightsAsync(params string[] lines)
    {
        var inForce = (await As("client/ops").GetRightsAsync(Cancellation)).Value;
        if (!lines.Any(line => line.StartsWith("administrators", StringComparison.Ordinal)))
            lines = [.. lines, $"administrators of cluster {inForce.Cluster}"];
        var next = GridRights
            .Create(inForce.Number + 1, lines.Append("grant all to client/ops on grid").Select(line => RightsLine.Understand(line).Value))
            .Value;
        var request = new ChangeRightsRequest
        {
            Rights = next.Hash(),
            Replaces = inForce.Rights,
            Id = Admins.NextId(),
            Cluster = inForce.Cluster!.Value,
            Policy = Admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = Admins.In(TimeSpan.FromHours(1)),
            Purpose = "other rights",
        };
        return (request, next.ToUtf8());
    }

    /// <summary>Puts them in force.</summary>
    public async Task ChangeRightsAsync(params string[] lines)
    {
        var (request, document) = await NextRightsAsync(lines);
        (await ExecuteAsync(request, document)).EnsureDone();
    }

    /// <summary>Two administrators approve, and somebody has it carried out.</summary>
    public Task<Outcome<RequestStatus>> ExecuteAsAsync(string caller, Request request, byte[]? document = null)
    {
        var (submission, approvals) = Approved(request, document);
        return As(caller).ExecuteApprovedAsync(submission, approvals, Cancellation);
    }

    /// <summary>Starts the silo anew, perhaps with nothing of what it had stored, perhaps with another setting.</summary>
    public async Task RestartSiloAsync(bool isLost = false, params (string Key, string Value)[] settings)
    {
        await StopSiloAsync();
        if (isLost)
            Directory.Delete(Path.Combine(_directory.FullName, "silo"), recursive: true);
        foreach (var (key, value) in settings)
            _settings[key] = value;
        await StartSiloAsync();
    }
}
