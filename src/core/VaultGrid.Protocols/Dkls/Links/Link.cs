using System.Diagnostics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>What <see cref="Link.Lease.Judge"/> found.</summary>
internal enum Verdict
{
    Passed,

    /// <summary>The check failed, and that burnt the link.</summary>
    Failed,

    /// <summary>The link was burnt before, and nothing was compared.</summary>
    Withheld,
}

/// <summary>
/// The base OTs with one peer, shared by all sessions with it (Dkls/SPEC.md, "Burning"). Each verdict on a peer's message can tell the peer
/// a bit of Δ, so the first failed check burns the link, and no verdict follows. Any thread may call.
/// </summary>
[DebuggerDisplay("Link(redacted)")]
internal sealed class Link(SealedLink secrets)
{
    private readonly Lock _gate = new();
    private readonly SealedLink _secrets = secrets;
    private int _leases;
    private bool _isBurnt;

    public bool IsBurnt
    {
        get
        {
            lock (_gate)
                return _isBurnt;
        }
    }

    /// <summary>Keeps the secrets from being wiped; null if the link is burnt.</summary>
    public Lease? TryLease()
    {
        lock (_gate)
        {
            if (_isBurnt)
                return null;
            _leases++;
            return new Lease(this);
        }
    }

    /// <summary>Ends the link for all its sessions.</summary>
    public void Burn()
    {
        lock (_gate)
        {
            _isBurnt = true;
            WipeIfUnused();
        }
    }

    // Never under a session, whose next step opens the secrets before it learns of the burning.
    private void WipeIfUnused()
    {
        if (_isBurnt && _leases == 0)
            _secrets.Dispose();
    }

    /// <summary>One session's hold on the link.</summary>
    internal sealed class Lease(Link link) : IDisposable
    {
        private bool _isReturned;

        public Hash256 Id => link._secrets.Id;

        public bool IsBurnt => link.IsBurnt;

        /// <inheritdoc cref="SealedLink.Open"/>
        public LinkSecrets Open() => link._secrets.Open();

        /// <summary>Under the link's lock: refuses if it is burnt, else compares, and burns it on a mismatch.</summary>
        public Verdict Judge(Func<bool> holds)
        {
            lock (link._gate)
            {
                if (link._isBurnt)
                    return Verdict.Withheld;

                // Burnt first, so that it stays so if the comparison throws.
                link._isBurnt = true;
                link._isBurnt = !holds();
                return link._isBurnt ? Verdict.Failed : Verdict.Passed;
            }
        }

        public void Dispose()
        {
            lock (link._gate)
            {
                if (_isReturned)
                    return;
                _isReturned = true;
                link._leases--;
                link.WipeIfUnused();
            }
        }
    }
}
