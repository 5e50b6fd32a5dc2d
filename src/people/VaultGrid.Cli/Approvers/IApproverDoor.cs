using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>Where the approver listens, who gets in, and how they sign. Members refuse by <see cref="CommandEndedException"/>.</summary>
internal interface IApproverDoor
{
    /// <summary>Scheme, host and port, once it listens. Calls to another host name, or from another origin, are refused.</summary>
    string Origin { get; }

    /// <summary>What people open.</summary>
    string Address { get; }

    /// <summary>True where it admits a reviewer, who gets the pages of cases and no others.</summary>
    bool IsForReviewer => false;

    void Listen(KestrelServerOptions kestrel);

    /// <summary>Adds the door's own routes.</summary>
    void Map(ApproverRoutes routes);

    /// <summary>The person who calls.</summary>
    Task<RoleCertificate> AdmitAsync(HttpContext http);

    /// <summary>Refuses a request that the grid shows to this program, but that is not for this person to read.</summary>
    Task CheckConcernsAsync(RoleCertificate person, Request request);

    /// <summary>The time for a statement. It stays the same where a call has to be repeated with its signature.</summary>
    DateTimeOffset Now(HttpContext http);

    /// <summary>The caller's signature of a statement that this program has built.</summary>
    byte[] Sign(HttpContext http, byte[] statement);
}
