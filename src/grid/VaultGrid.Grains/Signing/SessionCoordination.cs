using Microsoft.Extensions.Hosting;

namespace VaultGrid.Grains.Signing;

/// <summary>The services that all sessions of a silo share.</summary>
internal sealed class SessionCoordination(
    IClusterGateways gateways,
    SessionKeyCache sessionKeys,
    TimeProvider time,
    SessionInstruments instruments,
    IHostApplicationLifetime silo
)
{
    public IClusterGateways Gateways => gateways;

    public SessionKeyCache SessionKeys => sessionKeys;

    public TimeProvider Time => time;

    public SessionInstruments Instruments => instruments;

    /// <summary>A silo that leaves can place no call any more, and Orleans logs an error for each.</summary>
    public CancellationToken Stopping => silo.ApplicationStopping;

    /// <summary>Draws the consequences of a try that gave no signature or presignature.</summary>
    /// <returns>False where only links were missing: nobody is at fault, and the same signers may try again.</returns>
    public bool RecordFailure(SigningGroup group, SessionDrive drive, SessionFailures failures)
    {
        // A presignature may be older than its signers' links.
        var excused = drive.IsResumed || failures.MayRelink(drive.MissedLinks) ? drive.MissedLinks : [];
        var reported = drive.Failures.RemoveRange(excused);
        if (excused.Count > 0 && reported.IsEmpty)
            return false;

        Record(group, drive, reported, failures);
        return true;
    }

    private void Record(SigningGroup group, SessionDrive drive, ImmutableArray<SessionMishap> reported, SessionFailures failures)
    {
        var forgers = reported.Any(failure => failure.KnownCode() == RefusalCode.SessionMismatch)
            ? PacketCheck.Unsigned(drive.Plan!, drive.Signers, drive.Published)
            : [];

        // Whoever brings unsigned packets is to blame, not whoever noticed.
        foreach (var forger in forgers)
            failures.Convict(forger, "signature");

        // A dispute excludes no node, so its signers together are asked only once more.
        var isHopeless = drive.HasFailedCheck || (drive.IsDisputed && failures.HasFailed(drive.Signers));
        failures.Add(drive.Signers, forgers.Count == 0 ? reported : []);
        if (isHopeless)
            failures.Bar(drive.Signers);

        // The nodes did as they should where the caller was at fault, or a limit was reached.
        var faults = reported.Where(failure => !failure.IsRightful()).ToList();
        foreach (var fault in faults)
        {
            instruments.OnAbort(group.Flow.Protocol, fault);
            group.Presignatures?.Drop(fault.Node);
        }

        if (faults.Count == 0 && !reported.IsEmpty && !reported.Any(SessionMishaps.IsAboutCertificate))
            return;

        // An enclave may have started again, or its peers may no longer take its session key.
        foreach (var node in drive.Signers)
            sessionKeys.Forget(node);
        group.Candidates.Invalidate();
    }
}
