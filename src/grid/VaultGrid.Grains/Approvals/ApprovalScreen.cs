using VaultGrid.Grains.Authorities;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Looks at an approval as an enclave will, as far as the grid knows what the enclave knows. It answers early and keeps a bad approval from
/// spoiling the set (an enclave refuses the whole set for one that does not count); it grants nothing.
/// </summary>
internal sealed class ApprovalScreen(AuthoritiesView authorities, PolicyView policies, CertificateSightings sightings, TimeProvider time)
{
    /// <summary>Adds an approval to those gathered.</summary>
    /// <returns>The approvals, unchanged where this administrator's stands already; or why this one can't count.</returns>
    public async Task<Outcome<Gathered>> AddAsync(
        IGrainFactory grains,
        RequestDocument request,
        Gathered gathered,
        GivenApproval approval,
        CancellationToken cancellationToken
    )
    {
        var outcome = await AddAsync(grains, request, gathered, approval, fresh: false, cancellationToken);

        // News that arrived a moment ago must not make a good approval look bad.
        return outcome.Refusal is null ? outcome : await AddAsync(grains, request, gathered, approval, fresh: true, cancellationToken);
    }

    /// <summary>Those whose certificates aren't revoked, expired or of a CA that has ended, by the grid's newest lists.</summary>
    public async Task<Gathered> StandingAsync(
        IGrainFactory grains,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var trusted = await authorities.GetAsync(grains, fresh: true, cancellationToken);
        return Recall(trusted is null ? approvals : approvals.RemoveAll(approval => HasLapsed(CertificateOf(approval), trusted)));
    }

    /// <summary>The enclaves' check of rejections, under the newest revocation lists that the grid has.</summary>
    public async Task<RejectionCheck> RejectionCheckAsync(
        IGrainFactory grains,
        RequestDocument request,
        KeyPolicy policy,
        CancellationToken cancellationToken
    )
    {
        var trusted = await authorities.GetAsync(grains, fresh: true, cancellationToken);
        return new RejectionCheck(request, policy, authorities.Certificates, admin =>
            trusted is null ? admin : Verify(admin, trusted, OverdueLists.Tolerated)
        );
    }

    private async Task<Outcome<Gathered>> AddAsync(
        IGrainFactory grains,
        RequestDocument request,
        Gathered gathered,
        GivenApproval approval,
        bool fresh,
        CancellationToken cancellationToken
    )
    {
        var trusted = await authorities.GetAsync(grains, fresh, cancellationToken);
        if (!authorities.Certificates.Parse(approval.Certificate.Span).Is(out var certificate, out var refusal))
            return refusal;
        if (certificate.Role != CertificateRole.Admin)
            return new Refusal(
                RefusalCode.CertificateRole,
                $"{certificate} is a {certificate.Role.Name()}: an {CertificateRole.Admin.Name()} is needed"
            );

        var admin = PolicyAdmin.Of(certificate);
        if (gathered.Admins.IndexOf(admin) is >= 0 and var own)
        {
            if (!Succeeds(certificate, CertificateOf(gathered.Approvals[own]), trusted))
                return gathered;
            gathered = gathered.Without(own);
        }

        var policy = await policies.FindAsync(grains, request.Request, own => own.Lists(admin), cancellationToken);
        var passkeys = policy?.Passkeys;

        // A namesake at another site takes nobody's place.
        bool IsPeer(PolicyAdmin other) => request.Request.Policies is null || policy?.Lists(other) is true;
        var before = gathered.Admins.ToList().FindIndex(other => IsPeer(other) && other.Identity == admin.Identity);

        // What a passkey approved gives way to its holder's next approval: the passkey may be revoked, or the request may lack an own key.
        if (before >= 0 && passkeys?.Find(gathered.Admins[before]) is not null)
            gathered = gathered.Without(before);
        if (gathered.Admins.Where(IsPeer).Any(other => other.Identity == admin.Identity || other.Key == admin.Key))
            return new Refusal(
                RefusalCode.ApprovalDuplicate,
                $"{admin.Identity} approved already, or another administrator did with the same key"
            );
        var passkey = passkeys?.Find(admin);
        if (passkey is not null && request.Request is ImportKeyRequest)
            return new Refusal(RefusalCode.ApprovalStranger, $"no passkey approves an import: {admin.Identity} must use their own key");

        // An import has the approvers of the old key too. Enclaves pass over whom neither policy lists.
        if (passkey is null && policy is not null && request.Request is not ImportKeyRequest && !policy.Admins.Contains(admin))
            return new Refusal(
                RefusalCode.ApprovalStranger,
                $"{admin.Identity} with this key is not among the administrators of '{policy.KeyId}'"
            );

        // The Root that is to go may have revoked everybody: whether such approvals are enough is the enclave's to say.
        if (trusted is not null && request.Request is not ChangeRootRequest && Verify(certificate, trusted).Refusal is { } untrusted)
            return untrusted;
        if (gathered.Admins.Length >= Approval.Limit)
            return new Refusal(RefusalCode.ApprovalMalformed, $"a request gathers at most {Approval.Limit} approvals");
        if (passkey is not null && passkeys!.Check(request, passkey, certificate.Key, approval.Signature.Span).Refusal is { } unfit)
            return unfit;
        if (passkey is null && !AdminSignature.Approves(policy, certificate, request, approval.Signature.Span))
            return new Refusal(
                RefusalCode.ApprovalInvalid,
                AdminSignature.IsAssertion(approval.Signature.Span)
                    ? $"this passkey of {admin.Identity} doesn't count for this request: enrol it for the key, or approve on your computer"
                    : $"the signature of {admin.Identity} is not over this request"
            );
        sightings.Note(certificate, time.GetUtcNow());
        return new Gathered(gathered.Approvals.Add(approval), gathered.Admins.Add(admin));
    }

    // While two CAs count, an approval under the new one must outlast the old one. Repeating the earlier approval doesn't undo that.
    private bool Succeeds(RoleCertificate next, RoleCertificate earlier, TrustedAuthorities? trusted) =>
        trusted is not null
        && !PublicBytes.Equal(next.Der.Span, earlier.Der.Span)
        && Verify(next, trusted).Refusal is null
        && (next.NotBefore >= earlier.NotBefore || HasLapsed(earlier, trusted));

    // Only what nothing cures: a list that is missing or overdue comes, and a clock that is behind the approver's catches up.
    private bool HasLapsed(RoleCertificate certificate, TrustedAuthorities trusted) =>
        Verify(certificate, trusted, OverdueLists.Tolerated).Refusal?.Code switch
        {
            null or RefusalCode.RevocationsMissing => false,
            RefusalCode.CertificateExpired => time.GetUtcNow() >= certificate.NotBefore,
            _ => true,
        };

    private RoleCertificate CertificateOf(GivenApproval approval) => authorities.Certificates.Parse(approval.Certificate.Span).Value;

    private Outcome<RoleCertificate> Verify(
        RoleCertificate certificate,
        TrustedAuthorities trusted,
        OverdueLists overdue = OverdueLists.Refused
    )
    {
        var now = time.GetUtcNow();
        return ChainVerifier.Verify(
            certificate,
            CertificateRole.Admin,
            trusted,
            now < trusted.HighestSignedTime ? trusted.HighestSignedTime : now,
            overdue
        );
    }

    /// <summary>The administrators of approvals that were screened before.</summary>
    public Gathered Recall(ImmutableArray<GivenApproval> approvals) =>
        new(approvals, [.. approvals.Select(approval => PolicyAdmin.Of(CertificateOf(approval)))]);
}

/// <summary>Approvals with who gave them, in the order in which they came.</summary>
internal sealed record Gathered(ImmutableArray<GivenApproval> Approvals, ImmutableArray<PolicyAdmin> Admins)
{
    public ImmutableArray<string> Identities => [.. Admins.Select(admin => admin.Identity)];

    /// <summary>The report with these as its approvers.</summary>
    public RequestReport In(RequestReport report) =>
        report with
        {
            Approvers = Identities,
            ApproverKeys = [.. Admins.Select(admin => admin.Key)],
        };

    public Gathered Without(int place) => new(Approvals.RemoveAt(place), Admins.RemoveAt(place));
}
