using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using VaultGrid.Model.Certificates;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>One person at their own computer: the token of this run admits their browser, and their key signs.</summary>
internal sealed class LoopbackDoor(Invocation run, int port, RoleCertificate person, Func<byte[], byte[]> sign) : IApproverDoor
{
    private readonly string _token = RandomNumberGenerator.GetHexString(64, lowercase: true);

    // A hardware token's session serves one caller at a time.
    private readonly Lock _signing = new();
    private ListenOptions? _listener;

    // Not "localhost": another user of this computer could listen there by IPv6, and be handed the token.
    public string Origin => new Uri($"http://{_listener!.IPEndPoint}").GetLeftPart(UriPartial.Authority);

    public string Address => $"{Origin}{ConsoleSite.Root}#token={_token}";

    public bool IsForReviewer => person.Role == CertificateRole.Client;

    public void Listen(KestrelServerOptions kestrel) => kestrel.Listen(IPAddress.Loopback, port, listener => _listener = listener);

    public void Map(ApproverRoutes routes) => PhoneRoutes.MapInviting(routes);

    public Task<RoleCertificate> AdmitAsync(HttpContext http) =>
        new ConsoleToken(_token).Admits(http.Request)
            ? Task.FromResult(person)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.CallerUnauthenticated, "open the whole address that 'vaultgrid approver' printed at its last start")
            );

    // The certificate that calls the grid is theirs.
    public Task CheckConcernsAsync(RoleCertificate person, Request request) => Task.CompletedTask;

    public DateTimeOffset Now(HttpContext http) => run.Now;

    public byte[] Sign(HttpContext http, byte[] statement)
    {
        lock (_signing)
            return sign(statement);
    }
}
