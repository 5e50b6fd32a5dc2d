using System.Net;
using System.Net.Security;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>Administrators on their phones, behind the organisation's certificate. The host has no key that approves.</summary>
internal sealed class PhoneDoor(Invocation run, string origin, IReadOnlyList<RoleCertificate> people) : IApproverDoor
{
    private readonly PhoneGate _gate = new(new PhoneRoster(new PhoneLookup(run, origin, people).ReadAsync, run.Time), run.Time);

    public required SslStreamCertificateContext Certificate { get; init; }

    /// <summary>Null for all addresses of this host.</summary>
    public IPAddress? Interface { get; init; }

    public required int Port { get; init; }

    public string Origin => origin;

    public string Address => origin + ConsoleSite.Root;

    public void Listen(KestrelServerOptions kestrel)
    {
        if (Interface is null)
            kestrel.ListenAnyIP(Port, UseTls);
        else
            kestrel.Listen(Interface, Port, UseTls);
    }

    public void Map(ApproverRoutes routes)
    {
        routes.PostOpen("/console/api/phone/challenge", _ => Task.FromResult(Hex.Encode(_gate.NewChallenge())));
        routes.PostOpen("/console/api/phone/sign-in", SignInAsync);
        new EnrolmentRoutes(origin, people).Map(routes);
    }

    public Task<RoleCertificate> AdmitAsync(HttpContext http) => _gate.AdmitAsync(http);

    public async Task CheckConcernsAsync(RoleCertificate person, Request request) =>
        PhoneGate.CheckConcerns(person, (await ReadingContext.AskAsync(run.Grid, request, run.Cancellation)).InForce);

    public DateTimeOffset Now(HttpContext http) => PhoneGate.Now(http);

    public byte[] Sign(HttpContext http, byte[] statement) => PhoneGate.Sign(http, statement);

    private void UseTls(ListenOptions listen) =>
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                OnConnection = _ => new(new SslServerAuthenticationOptions { ServerCertificateContext = Certificate }),
            }
        );

    private async Task<PhoneSignIn> SignInAsync(ApproverCall call)
    {
        var (token, passkey) = await _gate.SignInAsync(call.Bytes("challenge"), call.Bytes("assertion"));
        call.Run.Screen.Progress($"{passkey.Identity} signed in with the passkey {passkey.Code}");
        return new PhoneSignIn(token, passkey.Identity, passkey.Key.Spki);
    }
}
