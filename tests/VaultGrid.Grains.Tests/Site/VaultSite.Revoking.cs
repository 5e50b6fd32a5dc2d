namespace VaultGrid.Grains.Tests;

/// <content>Administrators' certificates that count no more.</content>
internal sealed partial class VaultSite
{
    private readonly List<(byte[] Serial, DateTimeOffset Date)> _revoked = [];

    /// <summary>A second certificate of an administrator's key, which a test may revoke without harm to the others.</summary>
    public ForgedCertificate SpareOf(int admin) =>
        new(Admins.Admins[admin].Identity, Admins.AdminCa, Admins.Start.AddMinutes(-1)) { Key = Admins.Admins[admin].Key };

    /// <summary>Approves a filed request under this certificate.</summary>
    public async Task<Outcome<RequestStatus>> ApproveAsync(RequestId request, ForgedCertificate admin)
    {
        var approval = TestGrid.ApproveBytes((await Grid.GetRequestAsync(request, Cancellation)).Value.Hash, admin);
        return await Grid.ApproveAsync(request, new RequestApproval(approval.Certificate, approval.Signature), Cancellation);
    }

    /// <summary>Publishes the Admin CA's next list.</summary>
    public async Task RevokeAsync(ForgedCertificate admin)
    {
        var when = TestClock.Now.AddMinutes(-5);
        _revoked.Add((admin.Serial, when));
        var list = Admins.AdminCa.List((ulong)_revoked.Count + 1, when, [.. _revoked]);
        Assert.Null((await Grid.PublishAuthoritiesAsync(Pem(Admins.Bundle(list)), Cancellation)).Refusal);
    }
}
